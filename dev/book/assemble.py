"""The mdBook preprocessor that makes one book of docs/, specs/ and a few other pages of the repository.

Pages link to each other by relative paths that work in the repository. This program makes those links work in the book:

- It appends the pages of specs/SUMMARY.md, so that the specifications are listed only once.
- It gives each page a place in the book. docs/ is the book's top, and every other page keeps its repository path.
- It replaces a link to a file that is not in the book, such as source code, with the link's text and the file's path.
"""

import json
import posixpath
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]

#: An item of mdBook's JSON: a chapter, the title of a part, or a separator.
Item = Any

#: Matches code as well as links, so that text in code is never mistaken for a link.
CODE_OR_LINK = re.compile(
    r"^ *```.*?^ *```|`[^`]*`|(?P<image>!?)\[(?P<text>(?:[^\[\]]|\[[^\[\]]*\])*)\]\((?P<target>[^)\s]+)\)",
    re.DOTALL | re.MULTILINE,
)


def chapters(items: list[Item]) -> Iterator[dict[str, Any]]:
    for item in items:
        if isinstance(item, dict) and "Chapter" in item:
            yield item["Chapter"]
            yield from chapters(item["Chapter"]["sub_items"])


def chapter(name: str, page: str, number: list[int]) -> Item:
    """A chapter for a page of specs/. Like those that mdBook loads, it has a path relative to docs/."""
    path, content = f"../specs/{page}", (ROOT / "specs" / page).read_text(encoding="utf-8")
    place = {"path": path, "source_path": path, "number": number, "parent_names": []}
    return {"Chapter": {"name": name, "content": content, "sub_items": [], **place}}


def specifications(first_number: int) -> list[Item]:
    """specs/SUMMARY.md as chapters: one for each of its headings, above the pages that the heading lists."""
    items: list[Item] = []
    for line in (ROOT / "specs/SUMMARY.md").read_text(encoding="utf-8").splitlines():
        if line.startswith("# "):
            items.append(chapter(line[2:], "SUMMARY.md", [first_number + len(items)]))
            if len(items) > 1:
                # Without a path, a chapter is only a heading in the sidebar.
                items[-1]["Chapter"].update(content="", path=None, source_path=None)
        elif entry := re.fullmatch(r"( *)- \[(.*)\]\((.*)\)", line):
            parent = items[-1]["Chapter"]
            if entry[1]:
                parent = parent["sub_items"][-1]["Chapter"]
            siblings = parent["sub_items"]
            siblings.append(chapter(entry[2], entry[3], [*parent["number"], len(siblings) + 1]))
    return items


def place_in_book(path: str) -> str:
    return path.removeprefix("docs/")


def relink(page: str, content: str, pages: set[str]) -> str:
    """The content of a page, with links that work in the book. All paths are relative to the repository's root."""

    def replace(found: re.Match[str]) -> str:
        target = found["target"]
        if target is None or "://" in target or target.startswith("#"):
            return found[0]
        file, hash_sign, fragment = target.partition("#")
        path = posixpath.normpath(posixpath.join(posixpath.dirname(page), file))
        if not (ROOT / path).exists():
            sys.exit(f"{page} links to {target}, which does not exist")
        # mdBook copies the files of docs/ that are not Markdown, such as the pictures.
        if path in pages or (path.startswith("docs/") and not path.endswith(".md") and (ROOT / path).is_file()):
            address = posixpath.relpath(place_in_book(path), posixpath.dirname(place_in_book(page)) or ".")
            return f"{found['image']}[{found['text']}]({address}{hash_sign}{fragment})"
        is_file_name = path.endswith(found["text"].strip("`/"))
        return f"`{path}`" if is_file_name else f"{found['text']} (`{path}`)"

    return CODE_OR_LINK.sub(replace, content)


def assemble(items: list[Item]) -> None:
    last_number = max(each["number"][0] for each in chapters(items) if each["number"])
    items += [{"PartTitle": "What is specified"}, *specifications(last_number + 1)]
    pages = {posixpath.normpath(f"docs/{each['path']}"): each for each in chapters(items) if each["path"]}
    manual = {page.relative_to(ROOT).as_posix() for page in ROOT.glob("docs/**/*.md")}
    if unlisted := manual - set(pages) - {"docs/SUMMARY.md"}:
        sys.exit(f"docs/SUMMARY.md does not list {', '.join(sorted(unlisted))}")
    for page, each in pages.items():
        each.update(path=place_in_book(page), content=relink(page, each["content"], set(pages)))


def main() -> None:
    # mdBook first runs this program with `supports RENDERER`, and takes exit code 0 for a yes.
    if sys.argv[1:2] != ["supports"]:
        _context, book = json.load(sys.stdin.buffer)
        assemble(book["items"])
        json.dump(book, sys.stdout)


if __name__ == "__main__":
    main()
