#!/usr/bin/env python3
"""Fills fuzz/corpus with the inputs of podlab's own tests."""

import base64
import hashlib
import json
import re
from pathlib import Path

FUZZ = Path(__file__).resolve().parent
ROOT = FUZZ.parent
BYTES_MAX = 1000
ESCAPES = {"n": "\n", "r": "\r", "t": "\t", "0": "\0"}


def read(*patterns):
    return "\n".join(path.read_text("utf-8") for pattern in patterns for path in sorted(ROOT.glob(pattern)))


def literals(*patterns):
    """The string literals of Rust files, roughly."""
    for raw, plain in re.findall(r'r#"(.*?)"#|"((?:[^"\\]|\\.)*)"', read(*patterns), re.DOTALL):
        yield raw or re.sub(r"\\(.)", lambda escape: ESCAPES.get(escape[1], escape[1]), plain)


def arguments(tool):
    """The quoted programs that the shell's tests give to a tool."""
    return re.findall(rf"\b{tool} [^'\n]*'([^']+)'", read("tests/it/workstation/shell/scripts/*.sh"))


def with_choice(texts):
    """For the targets whose first byte chooses a dialect."""
    return (str(number % 6) + text for number, text in enumerate(texts))


def spdy():
    frames = b""
    for block in re.findall(r'BLOCK_\d: &str =\s*"(\w+)"', read("src/faces/wire/spdy.rs")):
        payload = b"\0\0\0\1" + bytes(6) + bytes.fromhex(block)
        frames += b"\x80\3\0\1" + len(payload).to_bytes(4, "big") + payload
        yield frames
    yield b"\0\0\0\5\1\0\0\5hello\x80\3\0\6\0\0\0\4\0\0\0\7"


def seeds(target):
    """Paragraphs of a file in fuzz/seeds, for formats that the tests only generate."""
    return [paragraph.strip() + "\n" for paragraph in read(f"fuzz/seeds/{target}.txt").split("\n\n")]


def attempts():
    lesson = json.dumps(read("fuzz/targets/lesson.yaml"))
    header = f'{{"format":"podlab.dev/attempt","version":1,"podlab":"0","seed":1,"source":"a","scenario":{lesson}}}\n'
    return (header + lines for lines in seeds("attempt"))


INPUTS = {
    "yaml": [*literals("src/base/yaml/tests.rs"), *(path.read_bytes() for path in ROOT.glob("src/api/printers/**/*.yaml"))],
    "shell": with_choice(
        [*re.split(r"(?m)^###.*\n", read("tests/it/workstation/shell/scripts/*.sh")), *literals("src/guests/shell/**/tests.rs"), *literals("src/guests/all/tests/shell.rs")]
    ),
    "awk": with_choice(arguments("awk")),
    "sed": with_choice(arguments("sed")),
    "jsonpath": literals("src/api/model/jsonpath/tests.rs"),
    "go_template": re.findall(r"\{\{.*\}\}", read("src/components/kubectl/tests/*.*", "tests/it/**/*.rs").replace('\\"', '"')),
    "protobuf": map(base64.b64decode, read("src/api/apiserver/endpoints/protobuf/bodies.txt").splitlines()[1::3]),
    "spdy": spdy(),
    "http1": literals("src/faces/wire/http1.rs"),
    "selector": literals("src/api/model/selector/tests.rs", "src/api/model/field_selector.rs"),
    "quantity": literals("src/api/model/quantity/tests.rs"),
    "cron": literals("src/api/model/cron.rs"),
    "attempt": attempts(),
    "class": seeds("class"),
}

for target, inputs in INPUTS.items():
    folder = FUZZ / "corpus" / target
    folder.mkdir(parents=True, exist_ok=True)

    encoded = {text.encode() if isinstance(text, str) else text for text in inputs}
    kept = [content for content in encoded if len(content) <= BYTES_MAX]
    for content in kept:
        (folder / hashlib.sha1(content).hexdigest()).write_bytes(content)
    print(f"{target}: {len(kept)}")
