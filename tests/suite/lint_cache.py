"""The cache of clang-tidy: an empty file for each source that has passed, named by a hash of all that was read for it.

That is the text of the source and of the files that it includes, with comments and macros. Preprocessing each source
would take over a minute, so the preprocessor runs once for the joined sources of an area, and lists the files that they
read. The #include lines, whatever their conditions, then say which of these files belong to which source. The other
files, such as the headers of the system, count for every source of the area.

No hash contains a time or the path of the clone, so all clones share the cache.
"""
import contextlib
import hashlib
import os
import pathlib
import re
import tempfile

from build_folder import ROOT, run

CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "faultline/lint")
# The group is empty if a macro names the file.
INCLUDE = re.compile(rb'(?:#\s*(?:include|embed)|__has_include)\w*[\s(]*(?:["<]([^">\n]+))?')


@contextlib.contextmanager
def joined(files):
    """Yields a source that includes the files. They are checked together, because most time goes into their headers."""
    with tempfile.NamedTemporaryFile("w", suffix=".cpp") as source:
        source.writelines(f'#include "{file}"  // NOLINT(bugprone-suspicious-include)\n' for file in files)
        source.flush()
        yield source.name


def files_read(files, preprocessor, flags):
    """Returns the paths of all that the joined files read, or None if they cannot be preprocessed."""
    with joined(files) as source:
        # clang-tidy defines this macro too.
        result = run([preprocessor, *flags, "-D__clang_analyzer__", "-M", "-MT", "all", source])
    if result.returncode != 0:
        return None
    words = re.findall(r"(?:\\.|[^\s\\])+", result.stdout)[2:]  # after the target and the joined source
    return {os.path.realpath(ROOT / re.sub(r"\\([ #])|\$(\$)", r"\1\2", word)) for word in words}


def cache_entries(files, preprocessor, flags, settings, build):
    """Maps each file of an area to its entry. `settings` are the other strings on which the findings depend."""
    read = files_read(files, preprocessor, flags)
    if read is None:
        return {}
    texts = {path: pathlib.Path(path).read_bytes() for path in read}
    linted = set(map(str, files))
    own = {path for path in read if path.startswith(f"{ROOT}/")} | linted
    by_name = {}
    for path in own:
        by_name.setdefault(os.path.basename(path), []).append(path)

    def meant_by(name):
        if not name:
            return own
        end = "/" + os.path.normpath(os.fsdecode(name)).replace("../", "").lstrip("/")
        return [path for path in by_name.get(os.path.basename(end), []) if path.endswith(end)]

    includes = {path: {meant for name in INCLUDE.findall(texts[path]) for meant in meant_by(name)} for path in own}

    def closure(path):
        found, added = set(), {path}
        while added:
            found |= added
            added = set().union(*map(includes.get, added)) - found
        return found

    def hash_of(strings):
        text = "\0".join(strings).replace(f"{build}/", "BUILD/").replace(str(ROOT), "ROOT")
        return hashlib.sha256(os.fsencode(text)).hexdigest()

    # A source can cause a finding in a header, which is reported only if the header is linted too.
    hashes = {path: hash_of([path, str(path in linted), hashlib.sha256(texts[path]).hexdigest()]) for path in read}
    closures = {file: closure(str(file)) for file in files}
    others = sorted(map(hashes.get, read.difference(*closures.values())))
    common = hash_of([*settings, pathlib.Path(__file__).read_text(), *flags, *others])
    return {file: CACHE / hash_of([common, hashes[str(file)], *sorted(map(hashes.get, closures[file]))])
            for file in files}
