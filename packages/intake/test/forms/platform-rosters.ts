/** Class lists as learning platforms export them, each with the class that a person reads in it. */
import iconv from "iconv-lite";

/**
 * One file: its description, its contents, its students or its rejection, and whether it gets a warning. The messages
 * are in snapshots.
 */
export type Form = readonly [what: string, file: string | Buffer, read: string | typeof rejected, told?: "warns"];

/** Stands for the students of a list that is an error. */
export const rejected = null;

/** Two students with their numbers, names and addresses. */
export const both = "701 Ann Lee a@x.org, 702 Bo Ek b@x.org";
/** The same students without addresses. */
export const bare = "701 Ann Lee, 702 Bo Ek";

const blackboard = `"Last Name"\t"First Name"\t"Username"\t"Student ID"\t"Last Access"\t"Availability"\t"Total [Total Pts: up to 20 Score] |5"
"Lee"\t"Ann"\t"alee"\t"701"\t"2026-11-01"\t"Yes"\t""
"Ek"\t"Bo"\t"bek"\t"702"\t""\t"Yes"\t""
`;

/** Lists of platforms. */
export const platformRosters: readonly Form[] = [
  [
    "Canvas without numbers of the university",
    'Student,ID,Section,Quiz (9)\n    Points Possible,,,20\n"Lee, Ann",701,A,\n"Student, Test",799,A,\n',
    "701 Lee, Ann",
  ],
  [
    "people in a course of Canvas, copied from the page",
    "Name\tLogin ID\tSIS ID\tSection\tRole\nAnn Lee\talee\t701\tA\tStudent\nBo Ek\tbek\t702\tA\tStudent\nEve Day\teday\t55\tA\tTeacher\n",
    bare,
  ],
  [
    "Moodle's gradebook",
    '"First name","Last name","ID number",Institution,"Email address","Assignment: Quiz (Real)"\nAnn,Lee,701,,a@x.org,-\nBo,Ek,702,,b@x.org,17.00\n',
    both,
  ],
  [
    "Moodle's participants, one of whom is suspended",
    '"First name","Last name","ID number","Email address",Groups,Status\nAnn,Lee,701,a@x.org,"A, B",Active\nBo,Ek,702,b@x.org,,Active\nCy,Fox,703,c@x.org,,Suspended\n',
    both,
    "warns",
  ],
  ["Moodle's table with colons", '"First name":"Last name":"ID number"\nAnn:Lee:701\nBo:Ek:702\n', bare],
  [
    "grades of Gradescope",
    "First Name,Last Name,SID,Email,Quiz,Quiz - Max Points,Total Lateness (H:M:S)\nAnn,Lee,701,a@x.org,17.0,20.0,00:00:00\nBo,Ek,702,b@x.org,,20.0,\n",
    both,
  ],
  [
    "grades of Google Classroom",
    "Last Name,First Name,Email Address,Quiz\nDate,,,2026-12-01\nPoints,,,20\nLee,Ann,al@x.org,\nClass Average,,,\n",
    "al Ann Lee al@x.org",
  ],
  ["Blackboard, in UTF-16 with tabs", iconv.encode(blackboard, "utf-16le", { addBOM: true }), bare],
  [
    "Blackboard with a student who may not open the course",
    '"Last Name","First Name","Username","Student ID","Availability"\n"Lee","Ann","alee","701","Yes"\n"Fox","Cy","cfox","703","No"\n',
    "701 Ann Lee",
    "warns",
  ],
  [
    "Canvas in French",
    'Étudiant,ID,ID utilisateur SIS,ID de connexion SIS,Section\n    Points possibles,,,,\n"Lee, Ann",701,u1,alee,A\n"Student, Test",799,,x,A\n',
    "701 Lee, Ann",
  ],
  [
    "Blackboard with the teacher's view as a student",
    '"Last Name","First Name","Username","Student ID"\n"Lee","Ann","alee","701"\n"Ek","Bo","bek","702"\n"PreviewUser","eday","eday_previewuser",""\n',
    bare,
  ],
  [
    "Brightspace",
    "OrgDefinedId,Username,Last Name,First Name,Email,Quiz Points Grade <Numeric MaxPoints:20>,End-of-Line Indicator\n#701,#alee,Lee,Ann,a@x.org,,#\n#702,#bek,Ek,Bo,b@x.org,,#\n",
    both,
  ],
  [
    "the class list of Brightspace, copied from the page",
    "Last Name, First Name\tUsername\tOrg Defined ID\tRole\nLee, Ann\talee\t701\tLearner\nDay, Eve\teday\t90\tInstructor\n",
    "701 Lee, Ann",
  ],
  [
    "the gradebook of Sakai",
    '\ufeff"Student ID","Student Name","# Student Number","Quiz [20]","* Quiz"\r\n"alee","Lee, Ann","701","",""\r\n',
    "alee Lee, Ann",
  ],
  [
    "the site's members in Sakai",
    'Name,User ID,Email Address,Role\n"Lee, Ann",alee,a@x.org,Student\n"Day, Eve",eday,e@x.org,maintain\n',
    "alee Lee, Ann a@x.org",
  ],
  [
    "ILIAS, with a tutor and a waiting list",
    "Login;Vorname;Nachname;Matrikelnummer;E-Mail;Rolle / Status\nalee;Ann;Lee;701;a@x.org;Kursmitglied\nbek;Bo;Ek;702;b@x.org;Kursmitglied\neday;Eve;Day;55;e@x.org;Kurstutor\ncfox;Cy;Fox;703;c@x.org;Warteliste\n",
    both,
    "warns",
  ],
  [
    "Stud.IP",
    '"Status";"Anrede";"Titel";"Vorname";"Nachname";"Nutzernamen";"E-Mail";"Anmeldedatum";"Matrikelnummer"\n"Lehrende";"Frau";"Dr.";"Eve";"Day";"eday";"e@x.org";"";""\n"Studierende";"";"";"Ann";"Lee";"alee";"a@x.org";"";"701"\n"Studierende";"";"";"Bo";"Ek";"bek";"b@x.org";"";"702"\n',
    both,
  ],
  [
    "Vips, with the points of each sheet in the second line",
    "\ufeffNachname;Vorname;Kennung;Matrikelnr.;Blatt 1;Summe\n;;;;20;20\nLee;Ann;alee;701;;\nEk;Bo;bek;702;;\n",
    bare,
  ],
  [
    "Canvas in Spanish, with the student for tests",
    `Estudiante,ID,SIS User ID,SIS Login ID,Sección\n"Lee, Ann",701,u1,alee,A\n"Estudiante, de prueba",799,,${"0a1b".repeat(10)},A\n`,
    "701 Lee, Ann",
  ],
  [
    "people in a course of Canvas, with pronouns on a line of their own",
    "Name\tLogin ID\tSIS ID\tRole\nAnn Lee\talee\t701\tStudent\n(She/Her)\nBo Ek\tbek\t702\tStudent\n",
    bare,
    "warns",
  ],
  [
    "OpenOlat",
    "Benutzername;Vorname;Nachname;E-Mail;Institutionsnummer (Matrikelnummer);Rolle\nalee;Ann;Lee;a@x.org;701;Teilnehmer\nbek;Bo;Ek;b@x.org;702;Teilnehmer\neday;Eve;Day;e@x.org;;Betreuer\n",
    both,
  ],
  ["a team of Microsoft", "Name,Email,Role\nAnn Lee,al@x.org,Member\nEve Day,e@x.org,Owner\n", "al Ann Lee al@x.org"],
  [
    "a form of Google with questions",
    "Timestamp,Email Address,What is your full name?,Your student ID,GitHub username\n1,a@x.org,Ann Lee,701,ann-l\n2,b@x.org,Bo Ek,702,bo-ek\n",
    both,
  ],
  [
    "GitHub Classroom, with a student who has not joined",
    '"identifier","github_username","github_id","name"\n"Ann Lee","ann-l","1",""\n"Bo Ek","","",""\n',
    "ann-l Ann Lee, Bo-Ek Bo Ek",
    "warns",
  ],
  [
    "grades of GitHub Classroom, where a student has no entry in the roster",
    '"github_username","roster_identifier"\n"ann-l","701"\n"bo-ek",""\n',
    "701 701, bo-ek bo-ek",
    "warns",
  ],
  ["PeopleSoft", 'Emplid,Name,Grade Basis,Units\n701,"Lee,Ann",GRD,3\n', "701 Lee,Ann"],
  [
    "Banner, which counts the records",
    'Record Number,Student Name,ID,Reg Status\n1,"Lee, Ann",701,**Registered**\n2,"Ek, Bo",702,**Dropped**\n',
    "701 Lee, Ann",
    "warns",
  ],
];

/** Lists of the systems in which universities register students. */
export const registrarRosters: readonly Form[] = [
  [
    "with a number of the university's own, and names in capitals",
    "Enrl Cd,Perm #,Student Last,Student First Middle,Email\n08235,701,LEE,ANN MAY,a@x.org\n",
    "701 ANN MAY LEE a@x.org",
  ],
  ["Banner with a sign before the numbers", 'Student Name,ID\n"Lee, Ann",@00701\n', "00701 Lee, Ann"],
  [
    "Workday, which repeats the number behind the name",
    "Student,Universal ID,Registration Status,Email - Primary Work\nAnn Lee (701),701,Registered,a@x.org\nCy Fox (703),703,Dropped,c@x.org\n",
    "701 Ann Lee a@x.org",
    "warns",
  ],
  [
    "Apogée, with a second name for some students",
    "Numéro étudiant;Nom d'usage;Nom de naissance;Prénom\n701;;Lee;Ann\n702;Ek;Day;Bo\n",
    bare,
  ],
  [
    "ScoDoc, where the name is one half even beside a second name",
    "Code_NIP;Code_INE;nom;nom_usuel;prenom\n701;x;Lee;;Ann\n702;y;Day;Ek;Bo\n",
    bare,
  ],
  ["SITS", "Student Number,Surname,Forenames,Known As\n701,Lee,Ann,Annie\n702,Ek,Bo,\n", bare],
  [
    "a legal name beside a preferred one that few have",
    "Student Number,Legal First Name,Preferred First Name,Surname\n701,Ann,,Lee\n702,Bob,Bo,Ek\n",
    bare,
  ],
  ["a name in daily life", "Preferred/First Name,Last Name,Student ID\nAnn,Lee,701\nBo,Ek,702\n", bare],
  ["a preferred name that few have", "ID,Preferred Name,First Name,Last Name\n701,,Ann,Lee\n702,Bo,Bob,Ek\n", bare],
  ["a whole name beside its last part", "Student Name,Surname,Reg. No.\nAnn Lee,Lee,701\nBo Ek,Ek,702\n", bare],
  ["a serial number and other names", "S/N,Matric. Number,Surname,Other Names\n1,701,Lee,Ann\n2,702,Ek,Bo\n", bare],
  ["the number of a university among several", "Sl No,Univ Roll No,Student Name\n1,701,Ann Lee\n2,702,Bo Ek\n", bare],
  [
    "HIS, with students who got no place",
    "Verteilte Systeme\n\nMtknr;Nachname;Vorname;Status\n701;Lee;Ann;zugelassen\n703;Fox;Cy;abgelehnt\n",
    "701 Ann Lee",
    "warns",
  ],
  [
    "HIS, with lines around the table",
    "startHISsheet\nmtknr;nachname;vorname;bewertung\n701;Lee;Ann;\n702;Ek;Bo;\nendHISsheet\n",
    bare,
    "warns",
  ],
  [
    "numbers with letters of the language",
    "Залікова книжка;ПІБ студента\nКН-701;Олена Коваль\n",
    "КН-701 Олена Коваль",
  ],
];
