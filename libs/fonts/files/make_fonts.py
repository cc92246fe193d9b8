"""Cuts the fonts of the papers out of five Debian packages; see README.md.

Usage: python3 make_fonts.py [FOLDER]   (the folder with the installed fonts, by default /usr/share/fonts)
"""

import io
import sys
import zlib
from pathlib import Path

from fontTools import subset
from fontTools.ttLib import TTFont

Ranges = list[tuple[int, int]]

ALPHABETS: Ranges = [(0x20, 0x7E), (0xA0, 0x24F), (0x370, 0x58F), (0x10A0, 0x10FF), (0x1E00, 0x1EFF), (0x2BB, 0x2BC)]
# Letters such as ə, ɛ and ɓ of Azerbaijani and West African languages, and accents that follow their letter.
EXTENDED_LATIN: Ranges = [(0x250, 0x36F)]
ARABIC: Ranges = [(0x60C, 0x61F), (0x660, 0x66C), (0x6F0, 0x6F9), (0xFB56, 0xFBFF), (0xFE80, 0xFEFC)]
CURRENCY_SIGNS: Ranges = [(0x20A0, 0x20BF)]
DRAM_SIGN: Ranges = [(0x58F, 0x58F)]
SIGNS: Ranges = [(0x2010, 0x205E), (0x2070, 0x2199), (0x2200, 0x2265), (0x2460, 0x2473), (0x25A0, 0x25CF)]
CHINESE_SIGNS: Ranges = [(0x3000, 0x303F), (0x30FB, 0x30FB), (0xFF01, 0xFF5E), (0xFFE0, 0xFFE6)]
COMMON_HANZI: Ranges = [(0x4E00, 0x9FFF)]
EXTENSION_A: Ranges = [(0x3400, 0x4DBF)]
OTHER_HANZI: Ranges = [(0xF900, 0xFAFF), (0x20000, 0x3FFFF)]

SIMPLIFIED_CHINESE_FACE = 2

# Name, source, face and characters. Each font gets only the characters that the fonts before it lack.
FONTS: list[tuple[str, str, int, Ranges]] = [
    ("micro-hei.ttf", "truetype/wqy/wqy-microhei.ttc", 0, ALPHABETS + SIGNS + CHINESE_SIGNS + COMMON_HANZI),
    ("other-alphabets.ttf", "truetype/dejavu/DejaVuSans.ttf", 0, ALPHABETS + EXTENDED_LATIN + SIGNS),
    ("arabic.ttf", "truetype/dejavu/DejaVuSans.ttf", 0, ARABIC),
    ("currency-signs.ttf", "truetype/noto/NotoSans-Regular.ttf", 0, CURRENCY_SIGNS),
    ("dram-sign.ttf", "truetype/noto/NotoSansArmenian-Regular.ttf", 0, DRAM_SIGN),
    ("extension-a.ttf", "truetype/droid/DroidSansFallbackFull.ttf", 0, EXTENSION_A),
    (
        "rare-hanzi.otf",
        "opentype/noto/NotoSansCJK-Regular.ttc",
        SIMPLIFIED_CHINESE_FACE,
        CHINESE_SIGNS + COMMON_HANZI + EXTENSION_A + OTHER_HANZI,
    ),
]


def cut_font(font: TTFont, characters: set[int]) -> bytes:
    options = subset.Options(hinting=False, layout_features=[], notdef_outline=True)
    options.drop_tables += ["GSUB", "GPOS", "GDEF", "BASE", "FFTM", "MATH", "VORG", "kern", "vhea", "vmtx"]
    subsetter = subset.Subsetter(options)
    subsetter.populate(unicodes=characters)
    subsetter.subset(font)

    file = io.BytesIO()
    font.save(file)
    return file.getvalue()


def main() -> None:
    installed = Path(sys.argv[1] if len(sys.argv) > 1 else "/usr/share/fonts")
    covered: set[int] = set()

    for name, source, face, ranges in FONTS:
        font = TTFont(installed / source, fontNumber=face, recalcTimestamp=False, recalcBBoxes=False)
        wanted = {code for first, last in ranges for code in range(first, last + 1)}
        characters = (wanted & font.getBestCmap().keys()) - covered
        covered |= characters

        (Path(__file__).parent / f"{name}.zlib").write_bytes(zlib.compress(cut_font(font, characters), 9))
        print(f"{name}: {len(characters)} characters")


if __name__ == "__main__":
    main()
