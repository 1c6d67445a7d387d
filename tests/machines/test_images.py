"""Builds small container images from the programs of installed Debian packages.

A layer is a list of entries. For example:

    image = Image([programs("sh", "cat"), [file("etc/motd", "hello")]], {"Cmd": ["cat", "/etc/motd"]})
    write_layout(directory / "app", {"app:1": image})
"""
import dataclasses
import functools
import gzip
import hashlib
import io
import json
import pathlib
import re
import shutil
import subprocess
import tarfile

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
OCI = "application/vnd.oci.image."


def entry(path, kind, mode=0o755, target="", content=b""):
    header = tarfile.TarInfo(path)
    header.type, header.mode, header.linkname, header.size, header.mtime = kind, mode, target, len(content), 10**9
    return header, content


def file(path, content="", mode=0o644):
    return entry(path, tarfile.REGTYPE, mode, content=content.encode() if isinstance(content, str) else content)


def directory(path, mode=0o755):
    return entry(path, tarfile.DIRTYPE, mode)


def symlink(path, target):
    return entry(path, tarfile.SYMTYPE, 0o777, target)


def hardlink(path, target):
    return entry(path, tarfile.LNKTYPE, 0o644, target)


@functools.cache
def programs(*names):
    """A layer with these programs in /usr/bin, the libraries that they need, and a merged /usr as in Debian."""
    found = {f"usr/bin/{name}": shutil.which(name, path=PATH) for name in names}
    assert all(found.values()), found
    listed = subprocess.run(["/usr/bin/ldd", *found.values()], capture_output=True, text=True, check=True).stdout
    found |= {"usr/" + path.removeprefix("/usr")[1:]: path for path in re.findall(r"(/\S+) \(0x", listed)}
    return ([symlink(name, f"usr/{name}") for name in ("bin", "lib", "lib64")]
            + [file(path, pathlib.Path(source).read_bytes(), 0o755) for path, source in sorted(found.items())])


def tar_of(entries):
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w") as tar:
        for header, content in entries:
            tar.addfile(header, io.BytesIO(content))
    return stream.getvalue()


def zstd_frame(data):
    """A frame of uncompressed blocks (RFC 8878), because Python has no zstd module."""
    size = 1 << 17
    frame = b"\x28\xb5\x2f\xfd\x00\x38"
    for at in range(0, len(data), size):
        block = data[at:at + size]
        frame += (len(block) << 3 | (at + size >= len(data))).to_bytes(3, "little") + block
    return frame


COMPRESSORS = {"": bytes, "gzip": functools.partial(gzip.compress, compresslevel=1, mtime=0), "zstd": zstd_frame}


def digest_of(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


@dataclasses.dataclass
class Image:
    layers: list
    config: dict = dataclasses.field(default_factory=dict)  # such as Entrypoint, Cmd, Env, User and WorkingDir
    compression: str = ""
    architecture: str = "amd64"

    def parts(self):
        """The configuration and the uncompressed layers."""
        tars = [tar_of(layer) for layer in self.layers]
        return json.dumps({"architecture": self.architecture, "os": "linux",
                           "config": {"Env": ["PATH=" + PATH], **self.config},
                           "rootfs": {"type": "layers", "diff_ids": list(map(digest_of, tars))}}).encode(), tars


def layout_files(images):
    """The files of an OCI layout. `images` maps each name to an Image, or to a list with one for each platform."""
    files = {"oci-layout": b'{"imageLayoutVersion": "1.0.0"}'}

    def blob(kind, data):
        data = data if isinstance(data, bytes) else json.dumps({"schemaVersion": 2, **data}).encode()
        files["blobs/" + digest_of(data).replace(":", "/")] = data
        return {"mediaType": OCI + kind, "digest": digest_of(data), "size": len(data)}

    def descriptor(image):
        if isinstance(image, list):
            return blob("index.v1+json", {"manifests": [
                {**descriptor(one), "platform": {"os": "linux", "architecture": one.architecture}} for one in image]})
        config, tars = image.parts()
        kind = "layer.v1.tar" + ("+" + image.compression if image.compression else "")
        return blob("manifest.v1+json", {"config": blob("config.v1+json", config),
                                         "layers": [blob(kind, COMPRESSORS[image.compression](tar)) for tar in tars]})

    manifests = [{**descriptor(image), "annotations": {"org.opencontainers.image.ref.name": name}}
                 for name, image in images.items()]
    return {**files, "index.json": json.dumps({"schemaVersion": 2, "manifests": manifests}).encode()}


def write_layout(path, images):
    """Writes an OCI layout, as a tar file if the path ends with .tar, and otherwise as a directory."""
    files = layout_files(images)
    if path.suffix == ".tar":
        path.write_bytes(tar_of([file(name, data) for name, data in files.items()]))
        return
    for name, data in files.items():
        (path / name).parent.mkdir(parents=True, exist_ok=True)
        (path / name).write_bytes(data)


def write_docker_save(path, images, is_old=False):
    """Writes what `docker save` does since Docker 25, or before. The old form links to a layer that it repeats."""
    entries = [] if is_old else [file(name, data) for name, data in layout_files(images).items()]
    manifest, first_paths = [], {}
    for name, image in images.items():
        config, tars = image.parts()
        if is_old:
            paths = [digest_of(config)[7:] + ".json"] + [f"{len(manifest)}-{i}/layer.tar" for i in range(len(tars))]
            for member, data in zip(paths, [config, *tars]):
                first = first_paths.setdefault(data, member)
                entries.append(file(member, data) if first == member else symlink(member, "../" + first))
        else:
            stored = [config, *map(COMPRESSORS[image.compression], tars)]
            paths = ["blobs/" + digest_of(data).replace(":", "/") for data in stored]
        manifest.append({"Config": paths[0], "RepoTags": [name], "Layers": paths[1:]})
    path.write_bytes(tar_of([*entries, file("manifest.json", json.dumps(manifest))]))


def write_root(path, *layers):
    """Writes layers without whiteouts as a directory for the key "root"."""
    for layer in layers:
        with tarfile.open(fileobj=io.BytesIO(tar_of(layer))) as tar:
            tar.extraction_filter = getattr(tarfile, "fully_trusted_filter", None)
            tar.extractall(path)
