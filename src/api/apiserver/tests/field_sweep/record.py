#!/usr/bin/env python3
"""Sends bad values of every field of the objects in each NAME.yaml to an API server, and writes its answers to NAME.txt.

    record.py URL TOKEN [NAME]...

An object may have a map `sweep`, which is not sent:

    under: the starts of the pointers to sweep, instead of all
    create: further cases, each a map of values by pointer
    update, resize, ephemeralcontainers: cases that change the object once it is stored; it needs a name of its own

Of a template only what its owner checks is swept, and the rest in a Pod.
The fields come from the server's OpenAPI. All cases are dry runs. The server needs --allow-privileged, and the
ServiceAccount default/default. Needs PyYAML.
"""
import copy
import http.client
import json
import pathlib
import ssl
import sys
import urllib.parse

import yaml

HERE = pathlib.Path(__file__).parent
# Longer messages only go on to explain a regular expression. `mod.rs` has the same rules.
LETTERS_MAX = 170
BAD = "Bad Value!"
VALUES = {
    "text": [BAD, ""],
    "path": [BAD, "", "../a", "/a"],
    "integer": [-1, 0, 2147483647],
    "boolean": [True],
    "IntOrString": [-1, BAD, "200%"],
    "Quantity": ["-1", "0"],
    "texts": [[BAD], [""], ["a", "a"]],
    "integers": [[-1], [1, 1]],
    "map of text": [{"Bad Key!": BAD}],
    "map of Quantity": [{"cpu": "-1"}, {"Bad Key!": "1"}, {"example.com/a": "500m"}, {"hugepages-2Mi": "1Mi"}],
}
# These are types of their own, or the server sets them.
SKIPPED = {"apiVersion", "kind", "status"}
OPAQUE = ("Time", "MicroTime", "RawExtension", "JSONSchemaProps", "FieldsV1", "ManagedFieldsEntry")
# Below a template these are swept, and the rest only in a Pod.
OF_TEMPLATE = ("restartPolicy", "activeDeadlineSeconds", "labels")
# They have the fields of `containers`.
OF_OTHER_CONTAINERS = ("name", "restartPolicy", "restartPolicyRules", "readinessProbe/periodSeconds", "lifecycle/stopSignal")

class Server:
    def __init__(self, url, token):
        context = ssl._create_unverified_context()
        self.connection = http.client.HTTPSConnection(urllib.parse.urlparse(url).netloc, context=context)
        self.headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}

    def call(self, method, path, body=None):
        self.connection.request(method, path, body and json.dumps(body), self.headers)
        return json.load(self.connection.getresponse())

def name_of(schema):
    reference = schema.get("$ref") or schema.get("allOf", [{}])[0].get("$ref")
    return reference and reference.split("/")[-1]

def shape(schema, field):
    """The key of VALUES for a schema without fields of its own."""
    short = (name_of(schema) or "").split(".")[-1]
    if short in VALUES:
        return short
    if schema.get("type") == "string" and schema.get("format") != "byte":
        return "path" if "path" in field.lower() or field in ("directory", "localhostProfile") else "text"
    if schema.get("type") == "array":
        return {"text": "texts", "integer": "integers"}.get(shape(schema["items"], ""))
    if isinstance(schema.get("additionalProperties"), dict):
        return f"map of {shape(schema['additionalProperties'], '')}"
    return schema.get("type")

def cases(schemas, name, pointer, given, names):
    """Lists of (pointer, value). `given` is what the valid object has here, and `names` what new items need."""
    for field, schema in schemas[name].get("properties", {}).items():
        here = f"{pointer}/{field}"
        inner = given.get(field) if isinstance(given, dict) else None
        if not pointer and field in SKIPPED or field == "status":
            continue

        values = VALUES.get(shape(schema, field))
        child = name_of(schema.get("items", schema))
        if values:
            yield from ([*names, (here, value)] for value in values)
        elif child and not child.endswith(OPAQUE) and "items" not in schema:
            yield [*names, (here, {})]
            yield from cases(schemas, child, here, inner, names)
        elif child and not child.endswith(OPAQUE):
            item = inner[0] if inner else {"name": "b"} if "name" in schemas[child].get("properties", {}) else {}
            yield [*names, (here, [{}])]
            yield [*names, (here, [item, item])]
            needed = [(f"{here}/0/name", "b")] if not inner and item else []
            yield from cases(schemas, child, f"{here}/0", item, names + needed)

def is_swept(kind, pointer):
    for start, wanted in (("/template/", OF_TEMPLATE), ("/initContainers/0/", OF_OTHER_CONTAINERS)):
        if start in pointer and not (kind == "Pod" and start == "/template/"):
            return pointer.split(start)[-1].removeprefix("spec/").removeprefix("metadata/").startswith(wanted)
    if "/metadata/" in pointer:
        return kind == "ConfigMap" or pointer.split("/")[-1] in ("name", "labels", "annotations")
    return "/ephemeralContainers/" not in pointer and "/inlineVolumeSpec/" not in pointer

def put(value, pointer, new):
    *parents, last = pointer.split("/")[1:]
    for step, following in zip(parents, [*parents[1:], last]):
        empty = [] if following == "0" else {}
        if step == "0":
            value.extend([] if value else [empty])
            value = value[0]
        else:
            value = value.setdefault(step, empty)
    value[last] = new

def answer(response):
    if response["kind"] != "Status":
        return []
    causes = response.get("details", {}).get("causes")
    texts = [f"{it.get('field', '')}: {it['message']}" for it in causes] if causes else [response["message"]]
    return sorted({"".join(text.partition("Syntax error")[:2]).split("\n")[0][:LETTERS_MAX].rstrip() for text in texts})

def sweep(server, valid, plan):
    """Yields the assignments of each case, with its object and the path to send it to."""
    root = f"{'apis' if '/' in valid['apiVersion'] else 'api'}/{valid['apiVersion']}"
    resource = next(it for it in server.call("GET", f"/{root}")["resources"] if it["kind"] == valid["kind"] and "/" not in it["name"])
    path = f"/{root}/{'namespaces/default/' * resource['namespaced']}{resource['name']}?dryRun=All"
    schemas = server.call("GET", f"/openapi/v3/{root}")["components"]["schemas"]
    name = next(name for name in schemas if name.endswith(f".v{valid['apiVersion'].split('v')[-1]}.{valid['kind']}"))

    for assignments in [[], *cases(schemas, name, "", valid, [])]:
        last = assignments and assignments[-1][0]
        if not last or is_swept(valid["kind"], last) and last.startswith(tuple(plan.get("under", "/"))):
            yield assignments, with_values(valid, assignments), path

def with_values(valid, assignments):
    spoilt = {"metadata": {"name": "a"}, **copy.deepcopy(valid)}
    for pointer, value in assignments:
        put(spoilt, pointer, copy.deepcopy(value))
    return spoilt

def record_listed(server, valid, plan, path):
    """The lines of the cases that `plan` lists. That of a change starts with its key in the plan."""
    stored = None
    for verb in ("create", "update", "resize", "ephemeralcontainers"):
        for values in plan.get(verb, []):
            if verb == "create":
                response = server.call("POST", path, with_values(valid, values.items()))
            else:
                stored = stored or server.call("POST", path.partition("?")[0], valid)
                target = f"/{valid['metadata']['name']}/{verb}".removesuffix("/update")
                response = server.call("PUT", path.replace("?", f"{target}?"), with_values(stored, values.items()))

            yield f"{verb} {json.dumps(values, separators=(',', ':'))}".removeprefix("create ")
            yield from (f"  {cause}" for cause in answer(response))

def record(server, valid):
    """The lines of one object. A field that changes nothing in the refusal of its empty parent is left out."""
    refusals = {}
    plan = valid.pop("sweep", {})
    for assignments, spoilt, path in sweep(server, valid, plan):
        causes = answer(server.call("POST", path, spoilt))
        pointer, value = assignments[-1] if assignments else ("", None)
        if value == {} or value == [{}]:
            refusals[pointer + "/0" * (value != {})] = causes
        if causes and causes == refusals.get(pointer.rpartition("/")[0]) and value != {}:
            continue

        yield json.dumps(dict(assignments), separators=(",", ":"))
        yield from (f"  {cause}" for cause in causes)

    yield from record_listed(server, valid, plan, path)

if __name__ == "__main__":
    server = Server(*sys.argv[1:3])
    for file in sorted(HERE.glob("*.yaml")):
        if file.stem in sys.argv[3:] or not sys.argv[3:]:
            objects = yaml.safe_load_all(file.read_text())
            text = "\n---\n".join("\n".join(record(server, valid)) for valid in objects)
            file.with_suffix(".txt").write_text(text + "\n")
