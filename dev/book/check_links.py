"""Checks that each link and picture of the built book leads to a file of the book, and to an anchor in that file.

Run it after `mdbook build`. Links to other sites are not followed. The exit code is 1 if a link is dead, and 2 if there
is no book.
"""

import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

BOOK = (Path(__file__).resolve().parents[2] / "target/book").resolve()


class Page(HTMLParser):
    """The anchors and links of an HTML file."""

    def __init__(self, path: Path) -> None:
        super().__init__()
        self.anchors: set[str] = set()
        self.links: list[str] = []
        self.feed(path.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value and name == "id":
                self.anchors.add(value)
            elif value and name in ("href", "src") and tag != "base":
                self.links.append(value)


def is_dead(path: Path, link: str, pages: dict[Path, Page]) -> bool:
    url = urlsplit(link)
    if url.scheme:
        return False
    target = (path.parent / unquote(url.path)).resolve() if url.path else path
    if not (target.is_file() and target.is_relative_to(BOOK)):
        return True
    return bool(url.fragment) and target in pages and unquote(url.fragment) not in pages[target].anchors


def main() -> int:
    pages = {path: Page(path) for path in sorted(BOOK.rglob("*.html"))}
    if not pages:
        print(f"{BOOK} has no pages: run `mdbook build` first", file=sys.stderr)
        return 2
    links = [(path, link) for path, page in pages.items() for link in page.links]
    dead = [(path, link) for path, link in links if is_dead(path, link, pages)]
    for path, link in dead:
        print(f"{path.relative_to(BOOK)}: dead link to {link}")
    print(f"{len(pages)} pages, {len(links)} links, {len(dead)} dead")
    return 1 if dead else 0


if __name__ == "__main__":
    sys.exit(main())
