"""Reads the recipes from docs/recipes.md."""

import re
import shlex
from dataclasses import dataclass

# The commands of `bellwether fault` that prepare, observe or heal. All others are faults.
HARMLESS = {"offsets", "topic", "wait", "count", "clear", "restart"}


@dataclass(frozen=True)
class Recipe:
    """A row of the page's table of contents, with its section."""

    name: str
    through_proxy: bool
    # The words after `bellwether fault`.
    commands: list[list[str]]
    # From "The application sees" up to "What to do".
    sees: str

    def faults(self) -> list[int]:
        """The indexes of the commands that are faults."""
        return [index for index, words in enumerate(self.commands) if words[0] not in HARMLESS]

    def errors(self, client: str) -> list[str]:
        """The names in this client's column of the section's table."""
        head, _, row = (cells(line) for line in self.sees.splitlines() if line.startswith("|"))
        return re.findall(r"`(.+?)`", row[head.index(client)])


@dataclass(frozen=True)
class Page:
    # The words after `bellwether broker`.
    broker: list[str]
    recipes: dict[str, Recipe]


def parse(text: str) -> Page:
    introduction, *parts = text.split("\n### ")
    sections = {part.partition("\n")[0].lower(): part for part in parts}
    recipes = {}
    for name, link, _, proxy in (cells(line) for line in introduction.splitlines() if line.startswith("| `")):
        name, section = name.strip("`"), sections.pop(link[1:].partition("]")[0], "")
        sees = re.search(r"\*\*The application sees\*\*(.+)\*\*What to do", section, re.DOTALL)
        if not sees:
            raise ValueError(f"{name} has no section that says what the application sees and what to do")
        recipes[name] = Recipe(name, proxy == "yes", commands(section, "fault"), sees[1])
    if sections:
        raise ValueError(f"the table of recipes lacks: {', '.join(sections)}")
    (broker,) = commands(introduction, "broker")
    return Page(broker, recipes)


def cells(row: str) -> list[str]:
    return [cell.strip() for cell in row.split("|")[1:-1]]


def commands(text: str, subcommand: str) -> list[list[str]]:
    """The arguments of each command in the shell blocks. All must be this subcommand of `bellwether`."""
    script = "".join(re.findall(r"```sh\n(.*?)```", text, re.DOTALL)).replace("\\\n", "")
    found = [words for line in script.splitlines() if (words := shlex.split(line, comments=True))]
    for words in found:
        if words[:2] != ["bellwether", subcommand]:
            raise ValueError(f"expected 'bellwether {subcommand}', found: {shlex.join(words)}")
    return [words[2:] for words in found]
