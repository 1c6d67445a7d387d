# bash completion for faultline. For one session: source cli/command_line/completion/faultline.bash
#
# The program itself says what fits (cli/command_line/completion.cpp), so a new command or option is known here.
_faultline() {
  local i words=() found
  for ((i = 1; i <= COMP_CWORD; i++)); do
    if [[ ${COMP_WORDS[i]} == "=" && ${#words[@]} -gt 0 ]]; then  # readline splits --log=debug into three words
      words[-1]+="="
      ((i < COMP_CWORD)) && words[-1]+=${COMP_WORDS[++i]}
    else
      words+=("${COMP_WORDS[i]}")
    fi
  done
  mapfile -t found < <("${COMP_WORDS[0]}" --complete "${words[@]}" 2>/dev/null)
  COMPREPLY=()
  if [[ ${found[0]-} == :* ]]; then
    if [[ ${found[0]} == :folder ]]; then compopt -o dirnames 2>/dev/null; else compopt -o default 2>/dev/null; fi
    return
  fi
  found=("${found[@]%%$'\t'*}")                                      # without the descriptions
  [[ ${words[-1]-} != *=* ]] || found=("${found[@]#*=}")             # readline completes what is behind the =
  ((${#found[@]} == 0)) || COMPREPLY=("${found[@]}")
}
complete -F _faultline faultline faultline-mpi
