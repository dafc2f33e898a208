#!/usr/bin/env python3
"""Writes schemas.txt: the JSON Schemas of the stable API types.

    python3 assets/kubernetes/schemas.py > assets/kubernetes/schemas.txt

It reads the source of the crate k8s-openapi, in the version and for the Kubernetes release that Cargo.toml selects. The
crate can make the same schemas at run time, but its code for that takes long to compile.
"""

import json
import re
import subprocess
import sys
from pathlib import Path

REFERENCE = r"__gen\.subschema_for::<crate::([\w:]+)>\(\)"
STRING = r'"(?:\\.|[^"\\])*"'
DESCRIBED_REFERENCE = re.compile(
    rf'\(\{{\s*let mut schema_obj = {REFERENCE};\s*'
    rf'schema_obj\.ensure_object\(\)\.insert\("description"\.into\(\), ({STRING})\.into\(\)\);\s*schema_obj\s*\}}\)'
)


def locate_crate():
    """The version of k8s-openapi, and the folder with the types of the selected release."""
    metadata = json.loads(subprocess.check_output(["cargo", "metadata", "--locked", "--format-version", "1"]))
    package = next(package for package in metadata["packages"] if package["name"] == "k8s-openapi")
    node = next(node for node in metadata["resolve"]["nodes"] if node["id"] == package["id"])
    release = next(feature for feature in node["features"] if feature.startswith("v1_"))
    return package["version"], Path(package["manifest_path"]).parent / "src" / release


def reference(rust_path):
    return '"$ref": "#/$defs/io.k8s.{}"'.format(rust_path.replace("::", ".").replace("_", "-"))


def parse_schema(literal):
    """Turns the argument of `json_schema!` into a value."""
    text = DESCRIBED_REFERENCE.sub(lambda match: f'{{{reference(match[1])}, "description": {match[2]}}}', literal)
    text = re.sub(rf"\(?{REFERENCE}\)?", lambda match: f"{{{reference(match[1])}}}", text)

    # Rust allows trailing commas and has escapes that JSON lacks. Commas in strings stay.
    text = re.sub(rf"({STRING})|,(?=\s*[}}\]])", lambda match: match[1] or "", text)
    text = re.sub(r"\\u\{(\w+)\}|\\.", lambda match: chr(int(match[1], 16)) if match[1] else match[0], text)
    return json.loads(text)


def main():
    version, folder = locate_crate()
    lines = []
    for path in folder.rglob("*.rs"):
        source = path.read_text(encoding="utf-8")
        name = re.search(r'fn schema_name.*\n\s*"(.*)"', source)
        if not name or re.search(r"alpha|beta", path.parent.name):
            continue

        literal = re.search(r"json_schema!\((.*)\)\n    \}\n\}", source, re.S)[1]
        schema = json.dumps(parse_schema(literal), ensure_ascii=False, separators=(",", ":"), sort_keys=True)
        api_version = re.search(r'const API_VERSION: &\'static str = "(.*)"', source)
        lines.append(f"{name[1]} {api_version[1] if api_version else '-'} {schema}")

    sys.stdout.reconfigure(encoding="utf-8", newline="\n")
    print(f"# Made by schemas.py from k8s-openapi {version}. One type a line: its name, its apiVersion or `-`, its JSON Schema.")
    print("# The descriptions are by the Kubernetes Authors, under the Apache License 2.0.")
    print("\n".join(sorted(lines)))


main()
