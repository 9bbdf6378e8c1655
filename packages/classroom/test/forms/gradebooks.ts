/**
 * Gradebooks as platforms write them. `|` separates cells, and a cell such as `<3.00>17>` has 3.00 before the grades
 * are written and 17 then. Jörg has 85 of 100 points for two-phase commit, Bo has 50, and Cy is in no gradebook.
 */
export const gradebooks: Readonly<Record<string, string>> = {
  canvas: `Student|ID|SIS User ID|SIS Login ID|Section|Two-phase commit (71)
    Points Possible|||||10.00
"Lee, Jörg"|9001|701|alee|"says ""hi"", often"|<>8.5>
"Ek, Bo"|9002|702|bek|"A"|<3.00>5>
`,
  blackboard: `"Last Name"|"First Name"|"Username"|"Student ID"|"Two-phase commit [Total Pts: 20 Score] ¦17"
"Lee"|"Jörg"|"alee"|"701"|<"">"17">
"Ek"|"Bo"|"bek"|"702"|<"Needs Grading(3)">"10">
`,
  brightspace: `OrgDefinedId|Username|Last Name|First Name|Two-phase commit Points Grade <Numeric MaxPoints:40 Weight:5>|End-of-Line Indicator
#701|#alee|Lee|Jörg|<>34>|#
#702|#bek|Ek|Bo|<3>20>|#
`,
  moodle: `"First name"|"Last name"|"ID number"|"Assignment: Two-phase commit (Real)"|"Last downloaded from this course"
Jörg|Lee|701|<->17>|1583000000
Bo|Ek|702|<3.00>10>|1583000000
`,
  worksheet: `Identifier|"Full name"|"Email address"|Status|Grade|"Maximum Grade"|"Last modified (grade)"
"Participant 1"|"Jörg Lee"|a@x.org|"Submitted for grading"|<>17>|20.00|-
"Participant 2"|"Bo Ek"|b@x.org|""|<>10>|20.00|-
`,
};
