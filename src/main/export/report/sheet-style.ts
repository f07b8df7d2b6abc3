/** The report's own styles: the A4 sheet, which looks alike on screen and in print, and the folded sections below it. */

/** The measures of the sheet inside its margins, in CSS pixels. */
export const sheet = {
	widthPx: 680,
	heightPx: 1_031,
	fontPx: 12.5,
	linePx: 16,
	resultFontPx: 14,
	resultLinePx: 19,
	titleLinePx: 26,
	/** A section's rule and heading, with their margins. */
	headingPx: 32,
	columnGapPx: 16,
	/** Leaves room for a story's sentences beside its picture. */
	narrowPicturePx: 530,
} as const;

/** These fonts have the same widths, so the page breaks alike on every system. */
const fonts = `Arial,"Liberation Sans",Helvetica,"Nimbus Sans",sans-serif`;
const margins = "12mm 15mm";

export const sheetStyle = `
@page{size:A4;margin:${margins}}
body{border:0;font-family:${fonts};print-color-adjust:exact}
main,footer{max-width:210mm;padding:0}
main{margin-top:1rem}
.sheet,main>details{background:var(--raised);box-shadow:0 0 0 1px var(--line)}
.sheet{--paper:var(--raised);--surface:var(--raised);padding:${margins};font-size:${sheet.fontPx}px;line-height:${sheet.linePx}px;overflow-wrap:anywhere}
.sheet header{padding:0}
.sheet h1{font-size:21px;line-height:${sheet.titleLinePx}px;margin:0}
.sheet h2{font-size:13px;margin:7px 0 2px;padding:6px 0 0;border:0;border-top:1px solid var(--line)}
.sheet p,.sheet figure,.told figure{margin:0}
.sheet h2+*{break-before:auto}
.asked code{line-height:1}
.sheet figure svg,.told figure svg{max-height:none;border:0;border-radius:0}
.apart{display:flex;flex-wrap:wrap;justify-content:space-between;align-items:baseline;gap:0 ${sheet.columnGapPx}px}
.sheet .by{font-size:${sheet.resultFontPx}px}
.blank{display:none;width:60mm;border-bottom:1px solid var(--soft);color:var(--soft)}
.sheet .result{margin-top:4px;font-size:${sheet.resultFontPx}px;line-height:${sheet.resultLinePx}px}
.result .good{color:var(--good)}
.result .bad,.damage{color:var(--bad)}
.result .undecided{color:var(--warning)}
.told{font-size:${sheet.fontPx}px;line-height:${sheet.linePx}px;break-inside:avoid}
.beside{display:grid;grid-template-columns:minmax(0,${sheet.narrowPicturePx}px) minmax(20%,1fr);gap:10px;align-items:center}
.beside p+p{margin-top:8px}
.told .badge{font-size:11px;line-height:14px}
.reason,.damage{font-weight:600}
.columns{display:grid;grid-template-columns:1fr 1fr;gap:0 ${sheet.columnGapPx}px;break-inside:avoid}
.sheet .lines{white-space:pre-wrap}
.entry+.entry{margin-top:4px}
.sheet .asked{break-after:avoid}
.asked b{font-style:normal;color:var(--ink)}
.hint,footer p{margin:1rem 15mm .6rem;color:var(--soft);font-size:13px}
main>details{padding:0 15mm;font-size:14px}
main>details[open]{padding-bottom:1rem}
main>details>summary{padding:.55rem 0;font-weight:600;cursor:pointer;break-after:avoid}
summary+section>h2{margin-top:.6rem}
@media screen and (max-width:760px){
.sheet,main>details{padding-left:1rem;padding-right:1rem}
.beside,.columns{display:block}
}
@media print{
main{margin:0}
.sheet,main>details{padding:0;box-shadow:none}
.blank{display:block}
.hint,footer,main>details:not([open]){display:none}
}
`;
