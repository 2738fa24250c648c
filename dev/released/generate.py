"""Turns rustdoc's JSON of the releases into Rust statements that compile only while each item keeps its shape."""

import re
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial

from rustdoc import Json, Key, Printer, Release, Unnameable, angled, named_parameters, variant
from shapes import MACROS

#: The lists of rules, invariants, events, records and actions, which may gain variants.
GROWING = re.compile(r"::(Rule|Invariant|\w*Event|\w*Record|\w*Action)$")
#: Implemented by the compiler, and of no use to callers.
IGNORED_TRAITS = {
    "Freeze",
    "RefUnwindSafe",
    "StructuralPartialEq",
    "TrivialClone",
    "Unpin",
    "UnsafeUnpin",
    "UnwindSafe",
}
NO_GENERICS: Json = {"params": [], "where_predicates": []}


def attempt(check: Callable[[], str]) -> Iterator[str]:
    try:
        yield check()
    except Unnameable as error:
        print(f"a check is left out, because users cannot name {error}", file=sys.stderr)


def is_open(item: Json) -> bool:
    return "non_exhaustive" in item["attrs"]


def gated(item: Json, check: str) -> str:
    needs_mutants = re.search(r"(?i)cfg.*mutants", str(item["attrs"]))
    return f'#[cfg(feature = "mutants")] {{ {check} }}' if needs_mutants else check


def names(generics: Json) -> str:
    return angled(parameter["name"] for parameter in named_parameters(generics))


def function(out: Printer, path: str, item: Json, outer: Json = NO_GENERICS, first: tuple[str, ...] = ()) -> str:
    """A pointer to a function or, if it has no such type, a function with the released signature that calls it."""
    inner = item["inner"]["function"]
    signature, generics, header = inner["sig"], inner["generics"], inner["header"]
    inputs = [out.type(value) for _, value in signature["inputs"]]
    output, lifetimes = out.returns(signature["output"]), []
    # Without `self`, an elided lifetime in the result needs a name if several arguments have one.
    borrows = [bool(re.search(r"[&']", text)) for text in inputs]
    if signature["inputs"] and signature["inputs"][0][0] == "self" and re.match(r"&(?!')", inputs[0]):
        named = replace(out, elided="'s").returns(signature["output"])
        if named != output and (any(borrows[1:]) or "'" in inputs[0]):
            inputs[0], output, lifetimes = f"&'s {inputs[0][1:]}", named, ["'s"]
    parameters = sorted([*first, *out.parameters(outer, generics)], key=lambda one: not one.startswith("'"))
    is_opaque = header["is_async"] or "impl " in "".join(inputs) + output
    if not (parameters or is_opaque or header["is_const"] or "'_" in path):
        binder = f"for{angled(lifetimes)} " if lifetimes else ""
        return gated(item, f"let _: {binder}fn({', '.join(inputs)}){output} = {path};")
    given = angled(one["name"] for one in named_parameters(generics) if "lifetime" not in one["kind"])
    call = f"{path}{'::' + given if given else ''}({', '.join(f'a{i}' for i in range(len(inputs)))})"
    arguments = ", ".join(f"a{i}: {text}" for i, text in enumerate(inputs))
    head = f"{'const ' * header['is_const']}{'async ' * header['is_async']}fn f{angled(lifetimes + parameters)}"
    body = call + ".await" * header["is_async"]
    return gated(item, f"{{ {head}({arguments}){output}{out.where(outer, generics)} {{ {body} }} }}")


def scoped(out: Printer, generics: Json, check: Callable[[], str]) -> Iterator[str]:
    """A check, in a function that declares the type's generic parameters if it has any."""
    for text in attempt(check):
        parameters = angled(out.parameters(generics))
        yield f"{{ fn f{parameters}(_: {out.this}){out.where(generics)} {{ {text} }} }}" if parameters else text


def literal(out: Printer, path: str, fields: list[Json], rest: str = "") -> str:
    listed = ", ".join(f"{field['name']}: {out.type(field['inner']['struct_field'])}" for field in fields)
    return f"literal!({out.this} = {path} {{ {listed} }}{rest});"


def readable(out: Printer, field: Json) -> str:
    return f"field!({out.this}, {field['name']}: {out.type(field['inner']['struct_field'])});"


def fields_of(out: Printer, kind: Json | str) -> tuple[list[Json], bool]:
    """The public fields of a struct or a variant, and whether it has no others."""
    shape, inner = variant(kind)
    if inner is None:
        return [], True
    if shape == "tuple":
        return out.release.items(out.crate, inner), None not in inner
    return out.release.items(out.crate, inner["fields"]), not inner["has_stripped_fields"]


def struct(out: Printer, path: str, item: Json, has_default: bool) -> Iterator[str]:
    inner = item["inner"]["struct"]
    fields, complete = fields_of(out, inner["kind"])
    if complete and not is_open(item):
        # A struct with a `Default` may gain public fields.
        rest = ", .." if has_default and variant(inner["kind"])[0] == "plain" else ""
        whole = list(scoped(out, inner["generics"], partial(literal, out, path, fields, rest)))
        if whole:
            yield from whole
            return
    for field in fields:
        yield from scoped(out, inner["generics"], partial(readable, out, field))


def enum(out: Printer, path: str, item: Json, may_grow: bool) -> Iterator[str]:
    inner = item["inner"]["enum"]
    variants = out.release.items(out.crate, inner["variants"])
    plain = [one["name"] for one in variants if one["inner"]["variant"]["kind"] == "plain"]
    if not (may_grow or is_open(item) or inner["has_stripped_variants"]):
        listed = " | ".join(one["name"] for one in variants)
        yield from scoped(out, inner["generics"], lambda: f"exhaustive!({out.this} = {path}: {listed});")
    if plain:
        yield from scoped(out, inner["generics"], lambda: f"units!({out.this}: {', '.join(plain)});")
    for one in variants:
        if one["name"] not in plain:
            shape = variant(one["inner"]["variant"]["kind"])[0]
            fields = fields_of(out, one["inner"]["variant"]["kind"])[0]
            check = constructor if shape == "tuple" else literal
            yield from scoped(out, inner["generics"], partial(check, out, f"{path}::{one['name']}", fields))


def constructor(out: Printer, path: str, fields: list[Json]) -> str:
    types = ", ".join(out.type(field["inner"]["struct_field"]) for field in fields)
    return f"let _: fn({types}) -> {out.this} = {path};"


def trait_name(out: Printer, block: Json) -> str:
    """A trait with the associated types that this impl gives it."""
    members = out.release.items(out.crate, block["items"])
    types = [
        f"{one['name']} = {out.type(one['inner']['assoc_type']['type'])}"
        for one in members
        if "assoc_type" in one["inner"]
    ]
    return out.path(block["trait"], types)


def with_bounds(block: Json, own: Json) -> Json:
    """Adds the type's own bounds to the impl of an auto trait, where rustdoc leaves them out."""
    if not block["is_synthetic"]:
        return block
    predicates = [*own["where_predicates"], *block["generics"]["where_predicates"]]
    return {**block, "generics": {"params": own["params"], "where_predicates": predicates}}


def generic_impl(out: Printer, block: Json) -> str:
    head = f"fn f{angled(out.parameters(block['generics']))}(a: {out.this})"
    return f"{{ {head} -> impl {trait_name(out, block)}{out.where(block['generics'])} {{ a }} }}"


def constant(out: Printer, path: str, value: Json) -> str:
    return f"let _: {out.type(value)} = {path};"


def impls(out: Printer, blocks: list[Json]) -> Iterator[str]:
    """Methods, constants and traits."""
    traits: dict[str, set[str]] = defaultdict(set)
    for block in blocks:
        own = replace(out, this=out.type(block["for"]))
        owner = own.this if own.this == "This" else f"<{own.this}>"
        generics = block["generics"]
        if block["trait"] is None:
            for member in out.release.items(out.crate, block["items"]):
                kind, inner = variant(member["inner"])
                path = f"{owner}::{member['name']}"
                if kind == "function":
                    yield from attempt(partial(function, own, path, member, generics))
                else:
                    yield from scoped(own, generics, partial(constant, own, path, inner["type"]))
            continue
        name = block["trait"]["path"].split("::")[-1]
        if name == "Deserialize" and len(generics["params"]) == 1:
            traits[own.this].add("serde::de::DeserializeOwned")
        elif name in IGNORED_TRAITS or name == "Drop" or block["is_negative"]:
            continue
        elif generics["params"] or "'_" in own.this:
            yield from attempt(partial(generic_impl, own, block))
        else:
            for text in attempt(partial(trait_name, replace(own, elided="'any"), block)):
                traits[own.this].add(f"for<'any> {text}" if "'any" in text else text)
    for this, found in sorted(traits.items()):
        yield f"implements!({this}: {' + '.join(sorted(found, key=lambda text: text.split('::')[-1]))});"


def trait(out: Printer, path: str, item: Json) -> Iterator[str]:
    """A trait can be called as before, and the released required items are still enough to implement it."""
    inner = item["inner"]["trait"]
    generics, required = inner["generics"], []
    name = path + names(generics)
    caller = replace(out, this="X")
    for member in out.release.items(out.crate, inner["items"]):
        kind, value = variant(member["inner"])
        own = f"<X as {name}>::{member['name']}"
        if kind == "function":
            yield from attempt(partial(function, caller, own, member, generics, (f"X: {name}",)))
            if not value["has_body"]:
                required.append(stub(out, member))
        elif kind == "assoc_type":
            required.append(f"type {member['name']} = {own};")
        elif value["value"] is None:
            required.append(f"const {member['name']}: {out.type(value['type'])} = {own};")
    parameters = angled([*out.parameters(generics), f"X: {name}"])
    more = [f"Self: {out.bounds(inner['bounds'])}"] if inner["bounds"] else []
    head = f"impl{parameters} {name} for Own<X>{out.where(generics, more=more)}"
    yield f"{{ struct Own<X>(X); {head} {{ {' '.join(required)} }} }}"
    if inner["is_dyn_compatible"] and not generics["params"]:
        yield f"let _: Option<&dyn {name}>;"


def stub(out: Printer, member: Json) -> str:
    inner = member["inner"]["function"]
    inputs = ", ".join(
        f"{'self' if name == 'self' else '_'}: {out.type(value)}" for name, value in inner["sig"]["inputs"]
    )
    output = out.returns(inner["sig"]["output"])
    body = "panic!()"
    if output.startswith(" -> impl "):
        body = "std::future::pending()" if "Future" in output else "std::iter::empty()"
    head = f"{'async ' * inner['header']['is_async']}fn {member['name']}{angled(out.parameters(inner['generics']))}"
    return f"{head}({inputs}){output}{out.where(inner['generics'])} {{ {body} }}"


def checks(release: Release, key: Key) -> Iterator[str]:
    """The statements that check an item under its first path, and that its other paths lead to it."""
    first, *others = release.paths[key]
    item, out, path = release.item(key), Printer(release, key[0]), first
    kind, inner = variant(item["inner"] if item else "foreign")
    is_plain_type = kind in ("struct", "enum") and not inner["generics"]["params"]
    if is_plain_type:
        yield f"type This = {path};"
        out, path = replace(out, this="This", aliases={path: "This"}), "This"
    for other in others:
        yield f"same!(This, {other});" if is_plain_type else f"use {other} as _;"
    if item is None or kind in ("module", "macro", "variant"):
        yield f"use {first} as _;"
    elif kind == "function":
        yield from list(attempt(partial(function, out, path, item))) or [f"use {first} as _;"]
    elif kind == "constant":
        yield constant(out, path, inner["type"])
    elif kind == "static":
        yield f"let _: &{out.type(inner['type'])} = &{path};"
    elif kind == "type_alias":
        out = replace(out, this=path + names(inner["generics"]))
        yield from scoped(out, inner["generics"], lambda: f"same!({out.this}, {out.type(inner['type'])});")
    elif kind == "trait":
        yield from trait(out, path, item)
    else:
        out = replace(out, this=path + names(inner["generics"]))
        blocks = [one["inner"]["impl"] for one in release.items(key[0], inner["impls"])]
        blocks = [with_bounds(block, inner["generics"]) for block in blocks if block["blanket_impl"] is None]
        if kind == "enum":
            yield from enum(out, path, item, bool(GROWING.search(first)))
        else:
            has_default = any(block["trait"] and block["trait"]["path"].endswith("Default") for block in blocks)
            yield from struct(out, path, item, has_default)
        yield from impls(out, blocks)


def subject(statement: str) -> str:
    """Two lists of all fields or all variants of a type have the same subject. Only the later release's can hold."""
    closed = re.search(r"literal!\(.*? \{|exhaustive!", statement)
    return closed[0] if closed else statement


def source(releases: list[Release]) -> str:
    """One function for each public item of any release, oldest release first. The functions are never called."""
    by_path: dict[str, dict[str, str]] = defaultdict(dict)
    for release in releases:
        for key, paths in release.paths.items():
            known = by_path[paths[0]]
            for statement in checks(release, key):
                if known.get(subject(statement), statement) != statement:
                    print(f"{release.commit} changed the shape of {paths[0]}", file=sys.stderr)
                known[subject(statement)] = statement
    lines = [MACROS]
    for path, statements in sorted(by_path.items()):
        lines += [f"// {path}", "const _: fn() = || {", *(f"    {one}" for one in statements.values()), "};"]
    return "\n".join(lines) + "\n"
