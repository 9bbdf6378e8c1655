#!/usr/bin/env bash
# Grades the last commit of each repository in repositories.txt, unless it is graded already. The token stays in this script.
set -uo pipefail

name="workbook/{{task}}"
main=packages/classroom/src/autograder/run/main.ts
unposted=", feedback not posted"
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp --directory)
# Students' code can run as another user, who must not read the requirements. They are in .git, too.
chmod 700 "$here"

# The grader runs as root, because only root can confine students' code on this machine. It gets no variable but the path.
# Its log quotes students' files, so the runner takes no commands from it.
grade() {
  local word="end-$RANDOM$RANDOM$RANDOM"
  echo "::stop-commands::$word"
  (cd "$here/grader" && sudo env -i PATH="$PATH" "$(command -v node)" packages/launcher/src/run-source.js "$main" github "$@")
  echo "::$word::"
}

# Prints the state and the description of a commit's last grade, or "new".
last_grade() {
  gh api "repos/$1/commits/$2/statuses?per_page=100" \
    --jq "map(select(.context == \"$name\")) | if length == 0 then \"new\" else \"\(.[0].state) \(.[0].description)\" end"
}

# Succeeds if a commit needs no further grading. After the deadline, another one shows students what the first one hid.
is_final() {
  case "$1" in
    *"$unposted") false ;;
    "failure "*", more after "*) [ "$(date +%s)" -le "$(date --date "${1##* after }" +%s)" ] ;;
    "failure "* | "success "*) true ;;
    *) false ;;
  esac
}

warn() { echo "::warning title=$1::$2"; }

post_status() {
  gh api "repos/$1/statuses/$2" --raw-field "state=$3" --raw-field "context=$name" --raw-field "description=$4" --silent
}

# A repository or an organization can turn commit comments off. The feedback then becomes an issue.
post_feedback() {
  local repository=$1 commit=$2 file=$3 url
  gh api "repos/$repository/commits/$commit/comments" --field "body=@$file" --silent && return
  url=$(gh api "repos/$repository/issues" --raw-field "title=$name: feedback on ${commit:0:7}" \
    --field "body=@$file" --jq .html_url) && [ -n "$url" ] || return
  warn "$repository" "refused the comment, so the feedback is in $url"
}

# Grades a commit, and posts the result.
grade_commit() {
  local repository=$1 commit=$2 before=$3 place="$work/$2" state description
  mkdir "$place"
  gh api "repos/$repository/tarball/$commit" >"$place/work.tar.gz" || return
  grade "$place/work.tar.gz" "$place/results"
  sudo chown --recursive "$(id --user)" "$place"
  read -r state <"$place/results/state" && read -r description <"$place/results/description" || return
  echo "::notice title=$repository::$description"
  echo "| $repository | $(cat "$place/results/row") |" >>"$GITHUB_STEP_SUMMARY"
  # Without a status, the next run would grade the commit again, and repeat the comment.
  post_status "$repository" "$commit" "$state" "$description" || return
  # A persistent failure is reported only once.
  [[ $state == error && $before == error* && $before != *"$unposted" ]] && return
  post_feedback "$repository" "$commit" "$place/results/comment.md" && return

  echo "::error title=$repository::GitHub refused the feedback, so the student sees only the points." \
    "Allow commit comments in the settings of the repository and its organization, or let the token write issues." \
    "The next run tries again."
  exit_code=1
  # GitHub limits a description to 140 characters.
  post_status "$repository" "$commit" "$state" "${description:0:110}$unposted"
}

# Extracts owner/name from the start of each line, which may be a URL.
mapfile -t repositories < <(tr --delete '\r' <"$here/repositories.txt" |
  sed --regexp-extended --quiet 's,^\s*(https://github\.com/)?([^#/[:space:]]+/[^#/[:space:]]+).*,\2,p' | sed 's,\.git$,,')
printf '| repository | points | missed |\n| --- | --- | --- |\n' >>"$GITHUB_STEP_SUMMARY"
reached=0
exit_code=0
for repository in "${repositories[@]}"; do
  if ! commit=$(gh api "repos/$repository/commits/HEAD" --jq .sha) || ! before=$(last_grade "$repository" "$commit"); then
    warn "$repository" "has no commits, or the token can't access it"
    continue
  fi
  reached=$((reached + 1))
  is_final "$before" || grade_commit "$repository" "$commit" "$before" || warn "$repository" "was not graded, or the result was not posted: see the log"
done
if [ "$reached" = 0 ] && [ "${#repositories[@]}" != 0 ]; then
  if gh api rate_limit --silent; then
    echo "::error::The token is valid, but can't access any of the repositories. A fine-grained token covers only one owner's repositories. If the students own theirs, use a classic token with the scope repo."
  else
    echo "::error::GitHub rejected the token. It has expired or is incomplete."
  fi
  exit 1
fi
exit "$exit_code"
