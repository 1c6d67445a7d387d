# The rule of tidy that sim/, faults/ and explore/ know no protocol by name. Call:
#   awk -f names.awk FILES_THAT_DECLARE... judging=1 FILES_TO_JUDGE...
# It collects the names from the sources, so a new algorithm is covered at once.
function report(rule, text) { findings++; print FILENAME ":" FNR ": " rule ": " text }
function named(kind, name) {
  if (reported != FILENAME FNR) report("protocol-name", name " is " kind ": let it declare a trait (docs/traits.md)")
  reported = FILENAME FNR
}
# Sets `code` to the line without its texts and its comment, and `texts[1..count]` to the texts.
function split_line(line,    start) {
  gsub(/\\\\|'\\?"'/, "", line); gsub(/\\"/, "'", line)
  code = ""; count = 0
  while (match(line, /"[^"]*"|\/\//) && substr(line, RSTART, 1) == "\"") {
    code = code substr(line, 1, RSTART - 1) " "
    texts[++count] = substr(line, RSTART + 1, RLENGTH - 2)
    line = substr(line, RSTART + RLENGTH)
  }
  sub(/\/\/.*/, "", line)
  code = code line
}
function collect_list(kind,    list, all, n) {
  list = statement; sub(/^[^<]*</, "", list); gsub(/[A-Za-z]+::/, "", list)
  for (n = split(list, all, /[^A-Za-z0-9]+/); n > 0; n--) if (all[n] ~ /^[A-Z]/) common[all[n]] = kind
}
function collect(    name, i) {
  if (match(code, /^(template <.*> )?struct [A-Za-z0-9]+/)) { owner = substr(code, 1, RLENGTH); sub(/.* /, "", owner) }
  if (owner != "" && code ~ /^  using Requests =/) proper[owner] = "a port"
  if (owner != "" && code ~ /^  using Port =/) proper[owner] = "an algorithm"
  if (FILENAME ~ /^sim\// && owner in proper) of_engine[owner] = 1
  if (match(code, /^  (static )?Param<.*> [a-z_0-9]+/)) {
    name = substr(code, 1, RLENGTH); sub(/.* /, "", name)
    common[name] = "a parameter"
  }
  if (code ~ /PropertyKind::/ && count >= 2) property[texts[2]] = 1
  if (statement ~ /string_view name =/)
    for (i = 1; i <= count; i++) if (texts[i] ~ /^[A-Z]/) proper[texts[i]] = "an algorithm"
  if (statement ~ /^ *using Commands =.*;/) collect_list("a command")
  if (statement ~ /^ *using Requests =.*;/) collect_list("a request")
}
# The name of a port or of an algorithm counts anywhere in a text. Other names are also words of English, so they count
# if the text is no sentence. sim/ has such words of its own, as keys of files and as kinds of records. There a word
# that stands alone counts if its statement is about the parts of a protocol, or if its file reads their descriptions.
function judge_text(text,    words, n, word, is_about_protocol) {
  is_about_protocol = FILENAME !~ /^sim\// || text ~ /[.:]/ || reads_catalogue || statement ~ about_protocol
  for (n = split(text, words, /[^A-Za-z0-9_-]+/); n > 0; n--) {
    word = words[n]
    if (word in proper) named(proper[word], word)
    else if (word in common && (word ~ /[a-z][A-Z]/ || (text !~ / / && is_about_protocol))) named(common[word], word)
    else if (word in property && (word ~ /-/ || text !~ / /)) named("a property", word)
  }
}
function judge(    i, words, n) {
  if (code ~ /^[ \t]*#[ \t]*include/) {
    if (count && texts[1] ~ /^protocols\// && FILENAME !~ /^sim\//) named("a file of protocols", texts[1])
    return
  }
  # The engine has one port of its own, whose struct declares its default and its properties like any other.
  if (statement ~ /^  static constexpr (std::string_view by_default|Property properties)/) return
  for (i = 1; i <= count; i++) judge_text(texts[i])
  for (n = split(code, words, /[^A-Za-z0-9_]+/); n > 0; n--)
    if (words[n] in proper && !(words[n] in of_engine) && code ~ (words[n] "::|<" words[n] ">"))
      named(proper[words[n]], words[n])
}

BEGIN { about_protocol = "algorithm|[Pp]arameter|command|CommandInfo|port(\\.|->)|type(\\.|->)name|\\.request *==?" }
FNR == 1 { owner = ""; is_open = 0; reads_catalogue = 0 }
{
  split_line($0)
  statement = is_open ? statement code : code
  is_open = code ~ /[^ ]/ && code !~ /(;|\) *(const *)?\{|^(template <.*> )?(struct|class|namespace) .*\{|^}|^#.*) *$/
  if (code ~ /Algorithm[&*]|(Parameter|Command|Port|Request)Info|catalog\(\)/) reads_catalogue = 1
  if (judging) judge()
  else collect()
}
END { exit findings > 0 }
