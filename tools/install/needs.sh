# shellcheck shell=bash
# A part of tools/faultline: predicts what the partial program will ask for, so that a command needs only one build.
#
# The prediction affects only the time, because the program asks for whatever it lacks (cli/on_demand/on_demand.hpp).

# likely_needs REQUEST ARGUMENT...: prints a request for cmake/on_demand.cmake, which is the program's REQUEST, if it
# has made one, and what the arguments of the command suggest.
likely_needs() {
  local request=$1 command=${2:-} argument text='' has_machines='' extends='' needs=''
  for argument in "${@:2}"; do
    if [[ -f $argument && ${argument,,} =~ \.ya?ml$ ]]; then has_machines=yes; fi
    if [[ -f $argument && $argument == *.json ]]; then text+=$(tr -d '[:space:]\0' <"$argument"); fi
    if [[ $argument =~ protocol(\.algorithm)?=(.*) ]]; then text+="\"algorithm\":\"${BASH_REMATCH[2]}\""; fi
    if [[ $argument =~ protocol\.uses\.(.*)=(.*) ]]; then
      text+="\"uses\":{\"${BASH_REMATCH[1]}\":\"${BASH_REMATCH[2]}\"}"
    fi
  done
  if [[ $text == *'"machines":'* ]]; then has_machines=yes; fi
  if [[ $text == *'"extends":'* ]]; then extends=yes; fi  # the other file may have machines

  if [[ $has_machines || ($extends && $command != run) ]]; then
    needs='cli machines'
  elif [[ $command != run ]]; then
    needs='cli machines protocols'
  else
    text=$(grep -oE '"(protocol|algorithm)":"[^"]*"|"uses":\{[^}]*' <<<"$text") || true
    needs=$(grep -oE '"[A-Z][A-Za-z0-9]*"' <<<"$text") || true
  fi
  request=$(tr ' ' '\n' <<<"$request ${needs//\"/}" | LC_ALL=C sort -u | xargs)
  echo "${request:-core}"
}
