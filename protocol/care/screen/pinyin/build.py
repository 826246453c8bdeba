"""Builds assets/pinyin.txt, the on-screen keyboard's dictionary: a word and its syllables a line, most likely first.

Usage: python3 build.py /usr/share/rime-data/pinyin_simp.dict.yaml   (Debian: rime-data-pinyin-simp)
"""

import re
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
CLINICAL = ["clinical/diagnosis/starter.txt", "clinical/data/drug_substances.txt", "triage/data/departments.txt"]
COMMON_WORDS = 20000
PREFERRED_RANK, CLINICAL_RANK = 700, 9000  # added words weigh as much as the entry of this rank


def rows(path: Path) -> list[str]:
    return [line for line in path.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]


def spell(word: str, readings: dict[str, str]) -> str:
    """Reads a word by its longest known parts, which settles most characters with several readings."""
    if not word:
        return ""
    end = next(n for n in range(len(word), 0, -1) if word[:n] in readings)
    return f"{readings[word[:end]]} {spell(word[end:], readings)}".strip()


def main() -> None:
    source = sorted((r.split("\t") for r in rows(Path(sys.argv[1])) if "\t" in r), key=lambda r: -int(r[2]))
    readings = {word: pinyin for word, pinyin, _ in reversed(source)}
    kept = [r for r in source if len(r[0]) == 1] + [r for r in source if len(r[0]) > 1][:COMMON_WORDS]
    weights = {(word, pinyin): int(weight) for word, pinyin, weight in kept}

    def add(word: str, pinyin: str, rank: int) -> None:
        key = (word, pinyin or spell(word, readings))
        weights[key] = weights.get(key, 0) + int(source[rank][2])

    for item in " ".join(rows(HERE / "preferred.txt")).split():
        word, _, pinyin = item.partition("=")
        add(word, pinyin.replace("'", " "), CLINICAL_RANK if len(word) == 1 and pinyin else PREFERRED_RANK)
    terms = " ".join(row for name in CLINICAL for row in rows(HERE.parents[2] / name))
    for word in sorted(set(re.findall(r"\b[一-鿿]{2,7}\b", terms))):
        if all(character in readings for character in word):
            add(word, "", CLINICAL_RANK)
    lines = (f"{word} {pinyin}\n" for word, pinyin in sorted(weights, key=lambda key: -weights[key]))
    (HERE.parent / "assets/pinyin.txt").write_text("".join(lines), encoding="utf-8")


if __name__ == "__main__":
    main()
