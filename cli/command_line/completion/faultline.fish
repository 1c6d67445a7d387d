# fish completion for faultline.
#
# The program itself says what fits (cli/command_line/completion.cpp), so a new command or option is known here.
function __faultline_complete
    set -l before (commandline -opc)
    set -l word (commandline -ct)
    set -l found ($before[1] --complete $before[2..-1] "$word" 2>/dev/null)
    if string match -q ':*' -- $found[1]
        set -l option (string match -r -- '^--[a-z-]*=' $word)
        set -l path (string replace -r -- '^--[a-z-]*=' '' $word)
        if test $found[1] = :folder
            set found (__fish_complete_directories "$path" '')
        else
            set found (__fish_complete_path "$path" '')
        end
        printf '%s\n' "$option"$found
    else
        printf '%s\n' $found
    end
end
complete -c faultline -c faultline-mpi -f -a '(__faultline_complete)'
