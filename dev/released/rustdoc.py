"""Reads rustdoc's JSON of one release: the public paths of its items, and its types as Rust source."""

import json
import re
from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

Json = dict[str, Any]
#: A crate's name, and the id of an item in its JSON.
Key = tuple[str, int]

#: rustdoc names a foreign item by the place of its definition, which is often private. The first match gives its
#: public path.
FOREIGN = [
    (r"(?:core|alloc|std)::collections::.*::(\w+(?:Map|Set|Deque))", r"std::collections::\1"),
    (r"(?:core|alloc|std)::collections::(btree|hash)::(map|set)::(?:.*::)?(\w+)", r"std::collections::\1_\2::\3"),
    (r"(?:core|alloc|std)::(sync::atomic|sync::mpsc)::(\w+)", r"std::\1::\2"),
    (r"(?:core|alloc|std)::(\w+)::(?:.*::)?(\w+)", r"std::\1::\2"),
    (r"kafka_protocol::(messages::.*)", r"bellwether_wire::\1"),
    (r"(?:kafka_protocol::.*|uuid)::(ResponseError|StrBytes|Uuid)", r"bellwether_wire::\1"),
    (r"kafka_protocol::protocol::\w+", r"\g<0>"),
    (r"(serde|tracing)(?:_core)?::.*::(\w+)", r"\1::\2"),
    (r"axum_core::(\w+)::.*::(\w+)", r"axum::\1::\2"),
    (r"(tokio::sync::(?:watch|oneshot|mpsc))::(?:.*::)?(\w+)", r"\1::\2"),
    (r"(tokio::\w+)::(?:.*::)?(\w+)", r"\1::\2"),
    (r"(\w+)::(?:.*::)?(\w+)", r"\1::\2"),
]


class Unnameable(Exception):
    """An item that users can reach, but not by a path."""


def variant(value: Json | str) -> tuple[str, Any]:
    """The name and the contents of one of rustdoc's enums."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


def angled(parts: Iterable[str]) -> str:
    joined = ", ".join(parts)
    return f"<{joined}>" if joined else ""


class Release:
    """The library crates of one commit."""

    def __init__(self, folder: Path, preferred: set[str]) -> None:
        """Of several paths to an item, one in `preferred` is used: then releases give the same text for it."""
        self.commit = folder.name
        self.crates: dict[str, Json] = {file.stem: json.loads(file.read_text()) for file in folder.glob("*.json")}
        self.defined: dict[tuple[str, ...], Key] = {
            (entry["kind"], *entry["path"]): (name, int(number))
            for name, crate in self.crates.items()
            for number, entry in crate["paths"].items()
            if entry["crate_id"] == 0
        }
        self.paths: dict[Key, list[str]] = {}
        for name in sorted(self.crates):
            self._walk(name)
        for (home, _), paths in self.paths.items():
            paths.sort(key=lambda path: (path not in preferred, not path.startswith(home), path.count("::"), path))

    def item(self, key: Key) -> Json | None:
        """None for an item of another project, or one that is hidden."""
        found: Json | None = self.crates[key[0]]["index"].get(str(key[1]))
        return found if found and found["crate_id"] == 0 else None

    def items(self, crate: str, numbers: Iterable[int | None]) -> list[Json]:
        return [item for number in numbers if number is not None and (item := self.item((crate, number)))]

    def resolve(self, crate: str, number: int) -> Key:
        """Follows an id to the crate that defines the item, if that is one of ours."""
        entry = self.crates[crate]["paths"].get(str(number))
        if entry is None or entry["crate_id"] == 0:
            return crate, number
        return self.defined.get((entry["kind"], *entry["path"]), (crate, number))

    def name(self, crate: str, number: int) -> str:
        key = self.resolve(crate, number)
        entry = self.crates[crate]["paths"].get(str(number))
        if entry and entry["path"][0] not in self.crates:
            path = "::".join(entry["path"])
            return next(match.expand(to) for pattern, to in FOREIGN if (match := re.fullmatch(pattern, path)))
        if key not in self.paths:
            raise Unnameable("::".join(entry["path"]) if entry else str(key))
        return self.paths[key][0]

    def constant(self, expression: str, module: Iterable[str]) -> str:
        """rustdoc gives a constant argument as it was written. If it names a constant of this module, adds its path."""
        key = self.defined.get(("constant", *module, expression))
        return f"{{ {self.paths[key][0]} }}" if key in self.paths else expression

    def _walk(self, root: str) -> None:
        modules = deque([(root, (root, self.crates[root]["root"]))])
        while modules:
            prefix, module = modules.popleft()
            crate = module[0]
            for item in self.items(crate, (self.item(module) or {})["inner"]["module"]["items"]):
                use = item["inner"].get("use")
                key = self.resolve(crate, use["id"]) if use else (crate, item["id"])
                if use and use["is_glob"]:
                    # rustdoc does not list the items of another project's module.
                    modules.extend([(prefix, key)] if self.item(key) else [])
                    continue
                path = f"{prefix}::{use['name'] if use else item['name']}"
                self.paths.setdefault(key, []).append(path)
                if "module" in (self.item(key) or {}).get("inner", {}):
                    modules.append((path, key))


@dataclass(frozen=True)
class Printer:
    """Writes the types of one crate as Rust source."""

    release: Release
    crate: str
    #: What `Self` stands for.
    this: str = "Self"
    #: What an elided lifetime stands for.
    elided: str = "'_"
    #: Types that have a shorter name here.
    aliases: dict[str, str] = field(default_factory=dict)

    def type(self, value: Json) -> str:
        kind, inner = variant(value)
        match kind:
            case "resolved_path":
                text = self.path(inner)
                return self.aliases.get(text, text)
            case "generic":
                return self.this if inner == "Self" else str(inner)
            case "primitive":
                return "!" if inner == "never" else str(inner)
            case "tuple":
                return f"({', '.join(map(self.type, inner))}{',' * (len(inner) == 1)})"
            case "slice":
                return f"[{self.type(inner)}]"
            case "array":
                return f"[{self.type(inner['type'])}; {inner['len']}]"
            case "borrowed_ref":
                lifetime, target = self.lifetime(inner["lifetime"] or "'_"), self.type(inner["type"])
                if variant(inner["type"])[0] in ("dyn_trait", "impl_trait") and " + " in target:
                    target = f"({target})"
                return f"&{lifetime} {'mut ' * inner['is_mutable']}{target}".replace("&'_ ", "&")
            case "impl_trait":
                return f"impl {self.bounds(inner)}"
            case "dyn_trait":
                traits = [self.binder(one) + self.path(one["trait"]) for one in inner["traits"]]
                return "dyn " + " + ".join(traits + [self.lifetime(one) for one in [inner["lifetime"]] if one])
            case "function_pointer":
                inputs = [one for _, one in inner["sig"]["inputs"]]
                return f"{self.binder(inner)}fn{self.call(inputs, inner['sig']['output'])}"
            case "qualified_path":
                owner, trait = self.type(inner["self_type"]), inner["trait"]
                named = f"<{owner} as {self.path(trait)}>" if trait and (trait["path"] or "<" in owner) else owner
                return f"{named}::{inner['name']}{self.arguments(inner['args'])}"
        raise ValueError(f"a type of an unknown kind: {value}")

    def lifetime(self, name: str) -> str:
        return self.elided if name == "'_" else name

    def path(self, path: Json, more: Iterable[str] = ()) -> str:
        name = self.release.name(self.crate, path["id"])
        module = self.release.crates[self.crate]["paths"][str(path["id"])]["path"][:-1]
        return name + self.arguments(path["args"], more, module)

    def arguments(self, arguments: Json | None, more: Iterable[str] = (), module: Iterable[str] = ()) -> str:
        """`module` is where the item with these arguments is defined."""
        if arguments is None:
            return angled(more)
        kind, inner = variant(arguments)
        if kind == "parenthesized":
            return self.call(inner["inputs"], inner["output"])
        parts = []
        for kind, value in map(variant, inner["args"]):
            if kind == "const":
                parts.append(self.release.constant(value["expr"], module))
            else:
                parts.append(self.type(value) if kind == "type" else self.lifetime(value))
        for constraint in inner["constraints"]:
            kind, value = variant(constraint["binding"])
            parts.append(
                constraint["name"]
                + (f" = {self.type(value['type'])}" if kind == "equality" else f": {self.bounds(value)}")
            )
        return angled([*parts, *more])

    def call(self, inputs: list[Json], output: Json | None) -> str:
        """The parentheses of `fn` and `Fn`, which have elided lifetimes of their own."""
        own = replace(self, elided="'_")
        return f"({', '.join(map(own.type, inputs))}){own.returns(output)}"

    def returns(self, output: Json | None) -> str:
        return f" -> {self.type(output)}" if output else ""

    def binder(self, owner: Json) -> str:
        names = angled(parameter["name"] for parameter in owner["generic_params"])
        return f"for{names} " if names else ""

    def bounds(self, bounds: list[Json]) -> str:
        parts = []
        for kind, inner in map(variant, bounds):
            if kind == "trait_bound":
                parts.append(self.binder(inner) + "?" * (inner["modifier"] == "maybe") + self.path(inner["trait"]))
            elif kind == "use":
                parts.append(f"use<{', '.join(variant(one)[1] for one in inner)}>")
            else:
                parts.append(self.lifetime(inner))
        return " + ".join(parts)

    def parameters(self, *all_generics: Json) -> list[str]:
        """The declarations of generic parameters, lifetimes first."""
        parts = []
        for parameter in named_parameters(*all_generics):
            name, (kind, inner) = parameter["name"], variant(parameter["kind"])
            if kind == "const":
                parts.append(f"const {name}: {self.type(inner['type'])}")
            else:
                bounds = self.bounds(inner["bounds"]) if kind == "type" else " + ".join(inner["outlives"])
                parts.append(f"{name}: {bounds}" if bounds else name)
        return sorted(parts, key=lambda part: not part.startswith("'"))

    def where(self, *all_generics: Json, more: Iterable[str] = ()) -> str:
        parts = list(more)
        for kind, inner in (variant(one) for generics in all_generics for one in generics["where_predicates"]):
            if kind == "bound_predicate":
                parts.append(f"{self.binder(inner)}{self.type(inner['type'])}: {self.bounds(inner['bounds'])}")
            else:
                parts.append(f"{inner['lifetime']}: {' + '.join(inner['outlives'])}")
        return f" where {', '.join(parts)}" if parts else ""


def named_parameters(*all_generics: Json) -> list[Json]:
    """Without those that stand for an `impl Trait` argument."""
    parameters = (parameter for generics in all_generics for parameter in generics["params"])
    return [parameter for parameter in parameters if not parameter["kind"].get("type", {}).get("is_synthetic")]
