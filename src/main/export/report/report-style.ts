/**
 * Style sheet that the report shares with the pages of marking. Uses the window's palettes, follows the reader's colour
 * scheme and prints in the light one.
 */
import { colourNames, type DrawingTheme, palettes } from "../../../drawing/palette.ts";

const variables = (theme: DrawingTheme): string =>
	colourNames.map((name) => `--${name}:${palettes[theme][name]}`).join(";");

export const reportStyle = `
:root{color-scheme:light;${variables("light")};--good-wash:#dff0f0;--bad-wash:#fbe5db;--warning-wash:#f8ecd0}
@media (prefers-color-scheme:dark){:root{color-scheme:dark;${variables("dark")};--good-wash:#12313a;--bad-wash:#3b1d14;--warning-wash:#352a10}}
@media print{:root{color-scheme:light;${variables("light")};--good-wash:#dff0f0;--bad-wash:#fbe5db;--warning-wash:#f8ecd0}}
*{box-sizing:border-box}
body{margin:0;background:var(--paper);color:var(--ink);font:15px/1.5 system-ui,"Segoe UI","Noto Sans","DejaVu Sans",sans-serif}
main,header,footer{max-width:62rem;margin:0 auto;padding:0 1.25rem}
header{padding-top:2.25rem}
body{border-top:8px solid var(--accent)}
h1{font-size:1.9rem;line-height:1.2;margin:0 0 .35rem}
h2{font-size:1.2rem;margin:2.4rem 0 .8rem;padding-bottom:.3rem;border-bottom:2px solid var(--line)}
h3{font-size:1rem;margin:0}
p{margin:.5rem 0}
.facts{color:var(--soft);margin:0}
.verdict{display:inline-block;margin:1rem 0 0;padding:.45rem .9rem;border-radius:8px;font-weight:650;border:2px solid}
.verdict.open{color:var(--warning);background:var(--warning-wash)}
dl{display:grid;grid-template-columns:max-content 1fr;gap:.35rem 1.2rem;margin:0}
dt{color:var(--soft);font-weight:600}
dd{margin:0;overflow-wrap:anywhere}
code,pre,.mono{font-family:ui-monospace,"Cascadia Mono","DejaVu Sans Mono",Menlo,monospace;font-size:.88em}
pre{background:var(--surface);border:1px solid var(--line);border-radius:8px;padding:.8rem 1rem;overflow-x:auto;white-space:pre-wrap;overflow-wrap:anywhere}
table{border-collapse:collapse;width:100%;font-size:.92rem}
th,td{text-align:left;padding:.35rem .7rem .35rem 0;border-bottom:1px solid var(--line);vertical-align:top;overflow-wrap:anywhere}
th{color:var(--soft);font-weight:600}
td.number,th.number{text-align:right;font-variant-numeric:tabular-nums;white-space:nowrap}
td.instant{white-space:nowrap}
.check,.note{background:var(--surface);border:1px solid var(--line);border-left:6px solid var(--quiet);border-radius:8px;padding:.75rem 1rem;margin:.7rem 0;break-inside:avoid}
.check.good{border-left-color:var(--good)}
.check.bad{border-left-color:var(--bad)}
.check.undecided{border-left-color:var(--warning)}
.note{border-left-color:var(--accent)}
.mark{font-weight:700;margin-right:.5rem}
.good .mark{color:var(--good)}
.bad .mark{color:var(--bad)}
.undecided .mark{color:var(--warning)}
.check ul{margin:.4rem 0 0;padding-left:1.2rem;font-size:.92rem}
.why{margin:1rem 0;overflow-wrap:anywhere}
.why p{margin:.5rem 0 0}
.why .shows{margin:0 0 .5rem}
.why ul{margin:.2rem 0 0;padding-left:1.2rem}
.why li{white-space:pre-wrap}
.why h4{font-size:1.1rem;margin:.8rem 0 0}
.why details{margin-top:.6rem}
.why summary{color:var(--soft);font-weight:600;cursor:pointer}
.badge{display:inline-block;min-width:1.5em;margin-right:.2rem;padding:0 .4em;border-radius:.75em;text-align:center;color:var(--raised);background:var(--message);print-color-adjust:exact}
.badge.accent{background:var(--accent)}
.badge.bad{background:var(--bad)}
.shows{color:var(--soft)}
figure{margin:1.1rem 0 1.6rem;break-inside:avoid}
figure svg{display:block;width:100%;height:auto;border:1px solid var(--line);border-radius:8px}
figcaption{color:var(--soft);font-size:.9rem;margin-top:.4rem}
.anomaly{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,22rem),1fr));gap:0 1.2rem;align-items:start}
.anomaly ol{margin:1.1rem 0 0;padding-left:1.4rem}
.anomaly li{margin-bottom:.5rem}
.wide{overflow-x:auto}
.wide+.wide,.shows+.wide{margin-top:1.4rem}
tbody tr:last-child td{border-bottom-color:var(--faint)}
thead th{border-bottom:2px solid var(--line)}
footer{color:var(--soft);font-size:.85rem;padding-top:2rem;padding-bottom:2.5rem}
.by{font-size:1.1rem}
.lines{white-space:pre-line;overflow-wrap:anywhere}
.asked{font-style:italic;color:var(--soft)}
.lead{font-size:1.05rem}
section>h3{margin-top:1rem}
section>h3+ul{margin:.4rem 0;padding-left:1.2rem;overflow-wrap:anywhere}
section>h3+.account{padding:0;list-style:none}
.account li{display:grid;grid-template-columns:5.5rem minmax(0,1fr);gap:.8rem;align-items:baseline;break-inside:avoid}
.account .mono{text-align:right;color:var(--soft)}
.story p{margin:0}
.story+td{white-space:nowrap}
td.bad,.terminal .bad{color:var(--bad)}
td.terminal{width:100%;white-space:pre-wrap;overflow-wrap:anywhere}
.terminal samp{font:inherit}
.listing{margin:.4rem 0 1rem;padding-left:3.4em;white-space:pre-wrap;overflow-wrap:anywhere;tab-size:4}
.listing li{min-height:1lh;margin:0;padding-left:.6em;border-left:1px solid var(--soft)}
.listing li::marker{content:counter(list-item) " ";color:var(--soft)}
@page{margin:15mm 14mm}
@media print{
body{font-size:10.5pt;background:#fff;border-top-width:4px}
main,header,footer{max-width:none;padding-left:0;padding-right:0}
header{padding-top:1rem}
h2{margin-top:1.6rem;break-after:avoid}
h2+*,thead,figcaption{break-before:avoid}
tr,dt,dd,.together{break-inside:avoid}
p,li{orphans:3;widows:3}
figure{margin:.6rem 0 .9rem}
figure svg{max-height:95mm;background:var(--paper)}
.tall svg{max-height:225mm}
.wide{overflow:visible}
.why h3,.why .shows,.why summary{break-after:avoid}
.why summary{display:block}
.why details::details-content{content-visibility:visible}
footer{padding-top:1rem;padding-bottom:0;break-before:avoid}
}
`;
