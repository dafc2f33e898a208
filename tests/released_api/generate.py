#!/usr/bin/env python3
"""Writes, from rustdoc's JSON of a release, Rust code that uses everything the release exports.

    cd CHECKOUT-OF-THE-RELEASE
    RUSTDOCFLAGS="-Zunstable-options --output-format json --document-hidden-items" cargo +nightly doc --no-deps
    python3 generate.py CHECKOUT-OF-THE-RELEASE/target/doc tests/released_api

It reads the JSON of Rust 1.95. Since podlab exports nothing new, it does not have to run again.
"""
import collections, glob, json, os, re, sys

# Where other people's types can be named, if that is not `CRATE::Name` or `std::MODULE::Name`.
FOREIGN = {
    "axum::extract::ws": "axum::extract::ws",
    "axum_core::body": "axum::body",
    "axum_core::response": "axum::response",
    "cel::common::traits": "cel::common::traits",
    "cel::common::value": "cel::common::value",
    "clap_builder": "clap",
    "core::sync::atomic": "std::sync::atomic",
    "crossterm::event": "crossterm::event",
    "foldhash::fast": "foldhash::fast",
    "futures_core": "futures_util::future",
    "http::request::Parts": "axum::http::request",
    "http::": "axum::http",
    "hyper::upgrade": "hyper::upgrade",
    "hyper_util::rt": "hyper_util::rt",
    "hyper_util::server": "hyper_util::server::conn::auto",
    "jiff::tz": "jiff::tz",
    "ratatui_core::backend": "ratatui::backend",
    "ratatui_core::buffer": "ratatui::buffer",
    "ratatui_core::layout": "ratatui::layout",
    "ratatui_core::style": "ratatui::style",
    "ratatui_core::terminal": "ratatui",
    "ratatui_core::text": "ratatui::text",
    "ratatui_crossterm": "ratatui::backend",
    "rustls::": "tokio_rustls::rustls",
    "serde_core::de": "serde::de",
    "serde_core::ser": "serde",
    "tokio::io": "tokio::io",
    "tokio::net": "tokio::net",
    "tokio::runtime": "tokio::runtime",
}
PRELUDE = set("""Option Result String Vec Box Clone Copy Default Eq PartialEq Ord PartialOrd Send Sync Sized From Into
TryFrom TryInto AsRef AsMut Iterator IntoIterator DoubleEndedIterator ExactSizeIterator Extend FromIterator Fn FnMut
FnOnce ToString ToOwned Future""".split())
TYPES = ("struct", "enum", "trait", "type_alias")


class Item:
    def __init__(self, crate, data):
        self.crate, self.data = crate, data
        self.name = data["name"]
        ((self.kind, self.inner),) = data["inner"].items()
        self.key = (crate.name, data["id"])
        self.is_exhaustive = "non_exhaustive" not in data["attrs"]

    def children(self, ids):
        return [self.crate.item(id) for id in ids if id is not None]


class Crate:
    def __init__(self, path):
        self.json = json.load(open(path))
        self.name = os.path.basename(path).removesuffix(".json")
        self.root = self.item(self.json["root"])
        own = ((id, it) for id, it in self.json["paths"].items() if it["crate_id"] == 0)
        self.by_path = {(tuple(it["path"]), it["kind"]): id for id, it in own}

    def item(self, id):
        return Item(self, self.json["index"][str(id)])

    def resolve(self, id):
        """An item of podlab, or the path of somebody else's."""
        summary = self.json["paths"].get(str(id))
        if summary is None or summary["crate_id"] == 0:
            return self.item(id) if str(id) in self.json["index"] else None
        home = CRATES.get(summary["path"][0])
        if home is None:
            return summary["path"]
        id = home.by_path.get((tuple(summary["path"]), summary["kind"]))
        return home.item(id) if id in home.json["index"] else None


def members(module):
    """The names of a module, each with what it stands for."""
    named, globbed = [], []
    for child in module.children(module.inner["items"]):
        if child.kind != "use":
            named.append((child.name, child))
            continue
        target = child.crate.resolve(child.inner["id"])
        if not child.inner["is_glob"]:
            named.append((child.inner["name"], target))
        elif isinstance(target, Item):
            globbed += members(target)
    taken = {(name, namespace(item)) for name, item in named}
    return named + [(name, item) for name, item in globbed if (name, namespace(item)) not in taken]


def namespace(item):
    return isinstance(item, Item) and item.kind in ("function", "constant", "static")


def exports(root):
    """The members of every module that can be reached from `root`, the shortest paths first."""
    modules, queue = {}, collections.deque([((root.name,), root)])
    while queue:
        path, module = queue.popleft()
        modules[path] = members(module)
        inner = [it for it in modules[path] if isinstance(it[1], Item) and it[1].kind == "module"]
        queue += [(path + (name,), item) for name, item in inner]
    return modules


class Writer:
    """Prints the types of one module of the output, and collects its imports."""

    def __init__(self):
        self.imports = {}
        self.self_type = None
        self.elided = "'_"

    def name(self, path):
        last = path.rsplit("::", 1)[-1]
        if last in PRELUDE or len(last) == 1:
            return path
        return last if self.imports.setdefault(last, path) == path else path

    def item_name(self, item):
        if item.key not in PATHS:
            # Only a signature leads to it.
            PATHS[item.key] = INNER_PATHS.get(item.key)
            if PATHS[item.key]:
                PENDING.append(item)
        if PATHS[item.key] is None:
            raise Unnameable
        return self.name(PATHS[item.key])

    def path(self, path):
        target = self.crate.resolve(path["id"])
        if target is None:
            raise Unnameable
        if isinstance(target, Item):
            return self.item_name(target) + self.arguments(path["args"])

        is_std = target[0] in ("core", "alloc", "std")
        usual = f"std::{target[1]}::{target[-1]}" if is_std else f"{target[0]}::{target[-1]}"
        full = next((new + "::" + target[-1] for old, new in FOREIGN.items() if "::".join(target).startswith(old)), usual)
        if target[0] == "k8s_openapi":
            full = "::".join(part for part in target[:-2] + target[-1:] if not re.fullmatch(r"v1_\d+", part))
        is_known = is_std and target[-1] in PRELUDE and target[1] not in ("fmt", "io")
        return (target[-1] if is_known else self.name(full)) + self.arguments(path["args"])

    def arguments(self, args):
        if not args:
            return ""
        if "parenthesized" in args:
            inner = args["parenthesized"]
            return f"({self.own_lifetimes(inner['inputs'])})" + self.own_output(inner["output"])

        inner = args["angle_bracketed"]
        parts = []
        for argument in inner["args"]:
            ((kind, value),) = argument.items()
            parts.append({"lifetime": self.lifetime, "type": self.type, "const": lambda it: it["expr"]}[kind](value))
        for constraint in inner["constraints"]:
            ((kind, value),) = constraint["binding"].items()
            bound = f" = {self.type(value['type'])}" if kind == "equality" else f": {self.bounds(value)}"
            parts.append(constraint["name"] + bound)
        return f"<{', '.join(parts)}>" if parts else ""

    def own_lifetimes(self, types):
        """The types of a closure's signature, which has elided lifetimes of its own."""
        outer, self.elided = self.elided, "'_"
        text = ", ".join(map(self.type, types))
        self.elided = outer
        return text

    def own_output(self, output):
        return f" -> {self.own_lifetimes([output])}" if output else ""

    def lifetime(self, name):
        return self.elided if name in (None, "'_") else name

    def binder(self, parameters):
        return f"for<{', '.join(it['name'] for it in parameters)}> " if parameters else ""

    def bounds(self, bounds):
        parts = []
        for bound in bounds:
            ((kind, value),) = bound.items()
            if kind == "trait_bound":
                maybe = "?" if value["modifier"] == "maybe" else ""
                parts.append(self.binder(value["generic_params"]) + maybe + self.path(value["trait"]))
            elif kind == "outlives":
                parts.append(self.lifetime(value))
            else:
                names = [self.lifetime(it["lifetime"]) if "lifetime" in it else it["param"] for it in value]
                parts.append(f"use<{', '.join(names)}>")
        return " + ".join(parts)

    def type(self, type):
        ((kind, it),) = type.items()
        match kind:
            case "primitive":
                return "!" if it == "never" else it
            case "generic":
                return self.self_type if it == "Self" else it
            case "resolved_path":
                return self.path(it)
            case "tuple":
                return "(" + ", ".join(map(self.type, it)) + ("," if len(it) == 1 else "") + ")"
            case "slice":
                return f"[{self.type(it)}]"
            case "array":
                return f"[{self.type(it['type'])}; {it['len']}]"
            case "borrowed_ref":
                lifetime, target = self.lifetime(it["lifetime"]), self.type(it["type"])
                if re.match("(dyn|impl) .* [+] ", target):
                    target = f"({target})"
                return "&" + ("" if lifetime == "'_" else lifetime + " ") + "mut " * it["is_mutable"] + target
            case "impl_trait":
                return "impl " + self.bounds(it)
            case "dyn_trait":
                traits = [self.binder(one["generic_params"]) + self.path(one["trait"]) for one in it["traits"]]
                return "dyn " + " + ".join(traits + [self.lifetime(it["lifetime"])] * bool(it["lifetime"]))
            case "function_pointer":
                inputs = self.own_lifetimes([type for _, type in it["sig"]["inputs"]])
                return f"{self.binder(it['generic_params'])}fn({inputs}){self.own_output(it['sig']['output'])}"
            case "qualified_path":
                own = self.type(it["self_type"])
                if it["trait"] and it["trait"]["path"]:
                    own = f"<{own} as {self.path(it['trait'])}>"
                return f"{own}::{it['name']}{self.arguments(it['args'])}"

    def generics(self, *all_generics):
        """The declarations of the parameters, and the predicates."""
        lifetimes, others, predicates = [], [], []
        for generics in all_generics:
            for parameter in generics["params"]:
                ((kind, it),) = parameter["kind"].items()
                name = parameter["name"]
                if kind == "lifetime":
                    lifetimes.append(name + (": " + " + ".join(it["outlives"]) if it["outlives"] else ""))
                elif kind == "const":
                    others.append(f"const {name}: {self.type(it['type'])}")
                elif not it["is_synthetic"]:
                    others.append(name + (": " + self.bounds(it["bounds"]) if it["bounds"] else ""))
            for predicate in generics["where_predicates"]:
                it = predicate["bound_predicate"]
                predicates.append(f"{self.binder(it['generic_params'])}{self.type(it['type'])}: {self.bounds(it['bounds'])}")
        return lifetimes + others, predicates


class Unnameable(Exception):
    """A type that no program can write down."""


def angled(parts):
    return f"<{', '.join(parts)}>" if parts else ""


def parameter_names(generics, kinds=("lifetime", "type", "const")):
    return [it["name"] for it in generics["params"] if next(iter(it["kind"])) in kinds and not it["name"].startswith("impl ")]


class Checks(Writer):
    """Each check is a function that compiles only as long as one use of the library does."""

    def __init__(self):
        super().__init__()
        self.lines = []
        self.skipped = []

    def add(self, generics, inputs, output, body, qualifier=""):
        parameters, predicates = generics
        where = " where " + ", ".join(predicates) if predicates else ""
        output = f" -> {output}" if output else ""
        self.lines.append(f"const _: () = {{ {qualifier}fn f{angled(parameters)}({', '.join(inputs)}){output}{where} {{ {body} }} }};")

    def item(self, item):
        self.crate = item.crate
        self.attempt(item, getattr(self, "check_" + item.kind, lambda _: None), item)

    def attempt(self, item, check, *arguments):
        try:
            check(*arguments)
        except Unnameable:
            self.skipped.append(item.name)
        self.elided = "'_"

    def check_constant(self, item):
        self.lines.append(f"const _: {self.type(item.inner['type'])} = {PATHS[item.key]};")

    def check_static(self, item):
        self.add(([], []), [], "&'static " + self.type(item.inner["type"]), "&" + PATHS[item.key])

    def check_type_alias(self, item):
        own = self.declare(item)
        target = self.type(item.inner["type"])
        parameters, predicates = self.generics(item.inner["generics"])
        # An alias need not declare the bounds that its target needs.
        predicates += sorted({f"{type}: {trait}" for type, trait in re.findall(r"<(\w+) as ([\w:]+)>", target)})
        self.add((parameters, predicates), [f"it: *mut {own}"], f"*mut ({target})", "it")

    def check_function(self, item):
        self.call(item, PATHS[item.key])

    def declare(self, item):
        self.self_type = self.item_name(item) + angled(parameter_names(item.inner["generics"]))
        return self.self_type

    def call(self, function, callee, *outer):
        signature, header = function.inner["sig"], function.inner["header"]
        parameters, predicates = self.generics(*outer, function.inner["generics"])
        if "'own" in (self.self_type or "") and outer:
            parameters.insert(0, "'own")

        inputs = [f"a{index}: {self.type(type)}" for index, (_, type) in enumerate(signature["inputs"])]
        # Outside a method, the compiler does not know that a result borrows from `self`.
        name, receiver = (signature["inputs"] or [("", {})])[0]
        if name == "self" and "borrowed_ref" in receiver:
            self.elided = receiver["borrowed_ref"]["lifetime"] or "'this"
            inputs[0] = f"a0: {self.type(receiver)}"
            parameters = ["'this"] * (self.elided == "'this") + parameters

        arguments = ", ".join(f"a{index}" for index in range(len(inputs)))
        types = angled(parameter_names(function.inner["generics"], ("type", "const")))
        body = f"{callee}{'::' * bool(types)}{types}({arguments})" + ".await" * header["is_async"]
        output = signature["output"] and self.type(signature["output"])
        qualifier = "const " * header["is_const"] + "async " * header["is_async"]
        self.add((parameters, predicates), inputs, output, body, qualifier)

    def fields(self, item):
        """The public fields of a struct or a variant, and whether it has no others."""
        shape = item.inner["kind"]
        if isinstance(shape, str):
            return [], True
        ((kind, it),) = shape.items()
        if kind == "tuple":
            return item.children(it), None not in it
        return item.children(it["fields"]), not it["has_stripped_fields"]

    def build(self, owner, item, path):
        """A literal names every field, so it fails when one is added."""
        fields, _ = self.fields(item)
        names = [f"a{it.name}" if it.name.isdigit() else "r#type" if it.name == "type" else it.name for it in fields]
        inputs, values = [], []
        for name, field in zip(names, fields):
            try:
                inputs.append(f"{name}: {self.type(field.inner)}")
                values.append(name)
            except Unnameable:
                values.append("crate::any()" if field.name.isdigit() else f"{name}: crate::any()")
        shape = item.inner["kind"]
        body = "" if isinstance(shape, str) else f"({', '.join(values)})" if "tuple" in shape else f" {{ {', '.join(values)} }}"
        self.add(self.generics(owner.inner["generics"]), inputs, self.self_type, path + body)

    def assign(self, item, field):
        inputs = [f"it: &mut {self.self_type}", f"value: {self.type(field.inner)}"]
        self.add(self.generics(item.inner["generics"]), inputs, None, f"it.{field.name} = value")

    def check_struct(self, item):
        self.declare(item)
        fields, is_whole = self.fields(item)
        if is_whole and item.is_exhaustive:
            self.attempt(item, self.build, item, item, self.item_name(item))
        else:
            for field in fields:
                self.attempt(field, self.assign, item, field)
        self.impls(item)

    def check_enum(self, item):
        own, name = self.declare(item), self.item_name(item)
        variants = item.children(item.inner["variants"])
        plain = lambda it: it.inner["kind"] == "plain"
        arms = [f"{name}::{it.name}" + " { .. }" * (not plain(it)) for it in variants] + ["_"] * (not item.is_exhaustive)
        self.add(self.generics(item.inner["generics"]), [f"it: {own}"], None, f"match it {{ {' | '.join(arms)} => () }}")
        for variant in variants:
            if not plain(variant) and variant.is_exhaustive:
                self.attempt(variant, self.build, item, variant, f"{name}::{variant.name}")
        self.impls(item)

    def impls(self, item):
        traits = collections.defaultdict(list)
        for block in item.children(item.inner["impls"]):
            if not block.inner["blanket_impl"] and not block.inner["is_negative"]:
                self.attempt(block, self.impl, block, traits)
        for (own, parameters, predicates), names in traits.items():
            bounds = " + ".join(names)
            arguments = [re.match(r"(const )?(\w+)", it)[2] for it in parameters]
            body = f"implements!({own}: {bounds})"
            if parameters:
                # A function inside another cannot use its parameters, so it gets the same ones.
                declared = angled([*parameters, f"Checked: ?Sized + {bounds}"])
                body = f"fn check{declared}() where {', '.join(predicates)} {{}} check::{angled([*arguments, own])}()"
            self.add((list(parameters), list(predicates)), [], None, body)

    def impl(self, block, traits):
        it = block.inner
        self.elided = "'own"
        self.self_type = own = self.type(it["for"])

        if it["trait"]:
            if it["is_synthetic"] and (it["trait"]["path"] not in ("Send", "Sync") or parameter_names(it["generics"], ("type",))):
                return
            if it["trait"]["path"] in ("StructuralPartialEq", "TrivialClone", "Drop"):
                return
            name = self.path(it["trait"])
            parameters, predicates = self.generics(it["generics"])
            # With every lifetime static, none has to be declared.
            static = lambda text: re.sub(r"'\w+", "'static", text)
            parameters = [static(it) for it in parameters if not it.startswith("'")]
            predicates += [f"{type}: 'static" for type in parameter_names(it["generics"], ("type",))]
            traits[static(own), tuple(parameters), tuple(map(static, predicates))].append(static(name))
            return

        self.elided = "'_"
        callee = f"<{own}>" if "<" in own or " " in own else own
        for member in block.children(it["items"]):
            if member.kind == "function":
                self.attempt(member, self.call, member, f"{callee}::{member.name}", it["generics"])
            else:
                self.elided = "'static"
                self.add(self.generics(it["generics"]), [], self.type(member.inner["type"]), f"{callee}::{member.name}")
                self.elided = "'_"

    def check_trait(self, item):
        name = self.item_name(item) + angled(parameter_names(item.inner["generics"]))
        members = item.children(item.inner["items"])
        self.self_type = "This"
        this = {"params": [{"name": f"This: {name}", "kind": {"type": {"bounds": [], "is_synthetic": False}}}], "where_predicates": []}
        for member in members:
            if member.kind == "function":
                self.attempt(member, self.call, member, f"<This as {name}>::{member.name}", item.inner["generics"], this)
        if item.inner["is_dyn_compatible"] and all(it.kind == "function" for it in members):
            self.add(self.generics(item.inner["generics"]), [f"_: &dyn {name}"], None, "")

        blocks = item.children(item.inner["implementations"])
        if any("generic" in block.inner["for"] for block in blocks):
            return

        # An implementation with only what was required fails when more is.
        self.self_type = "Self"
        required = [self.requirement(member, name) for member in members]
        parameters, _ = self.generics(item.inner["generics"], this)
        supertraits = self.bounds(item.inner["bounds"])
        where = f" where Self: {supertraits}" if supertraits else ""
        body = " ".join(filter(None, required))
        self.lines.append(f"const _: () = {{ struct Own<T>(T); impl{angled(parameters)} {name} for Own<This>{where} {{ {body} }} }};")

    def requirement(self, member, trait):
        it = member.inner
        if member.kind == "assoc_type":
            return f"type {member.name} = <This as {trait}>::{member.name};"
        if member.kind == "assoc_const":
            return not it["value"] and f"const {member.name}: {self.type(it['type'])} = <This as {trait}>::{member.name};"
        if it["has_body"]:
            return None
        parameters, predicates = self.generics(it["generics"])
        inputs = [f"{'self' if name == 'self' else '_'}: {self.type(type)}" for name, type in it["sig"]["inputs"]]
        output = f" -> {self.type(it['sig']['output'])}" if it["sig"]["output"] else ""
        where = " where " + ", ".join(predicates) if predicates else ""
        return f"fn {member.name}{angled(parameters)}({', '.join(inputs)}){output}{where} {{ loop {{}} }}"


def shortest_paths(modules):
    paths = {}
    for path, names in modules.items():
        for name, item in names:
            if isinstance(item, Item):
                paths.setdefault(item.key, "::".join(path + (name,)))
    return paths


CRATES = {crate.name: crate for crate in map(Crate, sorted(glob.glob(sys.argv[1] + "/podlab*.json")))}
MODULES = exports(CRATES["podlab"].root)
PATHS = shortest_paths(MODULES)
INNER_PATHS = {}
for crate in CRATES.values():
    INNER_PATHS = shortest_paths(exports(crate.root)) | INNER_PATHS
PENDING = []


def module_text(name, names, items):
    checks = Checks()
    for item in items:
        checks.item(item)
    for skipped in checks.skipped:
        print(f"not checked, since a type has no path: {name}: {skipped}", file=sys.stderr)
    lines = names + [f"use {path};" for path in sorted(checks.imports.values())] + checks.lines
    return f"mod {name} {{\n" + "".join(f"    {line}\n" for line in lines) + "}\n"


def main():
    files, seen = collections.defaultdict(list), set()
    for path, names in sorted(MODULES.items()):
        prefix = "::".join(path)
        own = [item for name, item in names if isinstance(item, Item) and PATHS[item.key] == f"{prefix}::{name}"]
        imports = ", ".join(sorted({f"{name} as _" for name, _ in names}))
        text = module_text("__".join(path[1:]) or "root", [f"use {prefix}::{{{imports}}};"], own)
        files[path[1] if path[1:] else "engine"].append(text)

    # A program can use what a function returns, even if `podlab` has no name for its type.
    while PENDING:
        item = PENDING.pop()
        files["unnamed"].append(module_text(PATHS[item.key].replace("::", "__").lower(), [], [item]))

    for name, modules in files.items():
        with open(f"{sys.argv[2]}/{name}.rs", "w") as file:
            file.write("// Written by generate.py.\n\n" + "\n".join(modules))


if __name__ == "__main__":
    main()
