/** Stylesheet of the teacher page. Always uses the light palette, because the page is printed. */
import { palettes } from "../../../drawing/palette.ts";

const { ink, soft, good, bad, line, accent } = palettes.light;

/** Sized for the width of A4; Letter is wider but shorter. */
export const teacherPageStyle = `
@page{margin:10mm 12mm}
body{margin:0;background:#fff}
.sheet{--surface:#fff;box-sizing:border-box;max-width:210mm;margin:0 auto;padding:12mm;background:#fff;color:${ink};font:11pt/1.35 var(--sans,system-ui,"Segoe UI","Noto Sans","DejaVu Sans",sans-serif)}
.sheet+.sheet{break-before:page}
.size-1{font-size:10pt}
.size-2{font-size:9pt}
.size-3{font-size:8pt;line-height:1.3}
.size-4{font-size:8pt;line-height:1.2}
.sheet h1,.sheet h2,.sheet p,.sheet ul,.sheet ol{margin:0}
.sheet header{display:flex;align-items:baseline;justify-content:space-between;gap:6mm;border-bottom:.6mm solid ${ink};padding-bottom:1.5mm}
.sheet h1{font-size:1.9em;line-height:1.15}
.sheet h2{font-size:1.08em}
.sheet header p{color:${soft}}
.ideas{display:grid;grid-template-columns:1fr 1fr;gap:6mm;margin:3.5mm 0}
.ideas section{border-left:1mm solid ${good};padding-left:3mm;font-size:1.08em}
.ideas .wrong-idea{border-color:${bad}}
.steps{columns:2;column-gap:6mm;border-top:.2mm solid ${line};padding-top:3mm}
.step{break-inside:avoid;margin-bottom:3.5mm}
.step h2 b{display:inline-block;min-width:1.5em;box-sizing:border-box;padding:0 .3em;border:.3mm solid ${ink};border-radius:1em;text-align:center;font-size:.9em}
.step p,.step ul,.step ol{margin-top:1mm}
.step ul{padding:0;list-style:none}
.step ol,.step .criteria{padding-left:1.6em}
.step .criteria{list-style:disc}
.options li{padding-left:1.4em;text-indent:-1.4em}
.options b,.right>b{display:inline-block;width:1.4em;text-indent:0;color:${bad}}
.right{font-weight:650}
.right>b{color:${good}}
p.right{padding-left:1.4em;text-indent:-1.4em}
.sheet img{max-height:45mm;object-fit:contain}
.step{overflow-wrap:anywhere}
.model{font-weight:400}
.feedback{color:${soft};font-weight:400}
span.feedback{display:block;text-indent:0}
.result::before{content:"→ "}
.result{color:${accent}}
.discuss{border:.3mm dashed ${ink};border-radius:1.5mm;padding:1mm 2mm}
.closing{display:grid;grid-template-columns:2fr 1fr;gap:6mm;break-inside:avoid;border-top:.2mm solid ${line};padding-top:3mm}
.sheet .closing p,.closing pre{margin:1mm 0 0}
.closing pre{white-space:pre-wrap;border-left:.5mm solid ${line};padding-left:2mm}
.sheet code,.sheet pre{font-family:ui-monospace,"DejaVu Sans Mono",Menlo,monospace;font-size:.92em}
@media print{.sheet{max-width:none;padding:0}}
`;
