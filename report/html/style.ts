const lightTheme = `--paper:#fff;--panel:#f6f8fa;--ink:#1f2328;--soft:#59636e;--line:#d1d9e0;
--bad:#c4232f;--work:#0a66c2;--good:#18794e;--people:#7a4bd0;--mixed:#9a5b00;--teal:#0b7a85`;
const darkTheme = `--paper:#0d1117;--panel:#161b22;--ink:#e6edf3;--soft:#9da7b3;--line:#333b45;
--bad:#ff8078;--work:#6cb0ff;--good:#4fc27a;--people:#c4a0ff;--mixed:#e0a84a;--teal:#4cc9d6`;

/** The report's style sheet. It follows the reader's colour scheme and adapts to any screen width and to print. */
export const style = `
:root{color-scheme:light dark;${lightTheme}}
@media (prefers-color-scheme:dark){:root{${darkTheme}}}
*{box-sizing:border-box}
body{margin:0;background:var(--paper);color:var(--ink);font:1rem/1.5 system-ui,-apple-system,"Segoe UI",Roboto,sans-serif}
main{overflow-wrap:anywhere;max-width:62rem;margin:0 auto;padding:1.5rem 1rem 4rem}
.ribbon{position:fixed;inset:0 0 0 auto;z-index:2;writing-mode:vertical-rl;text-align:center;font:600 .8rem/1.25rem system-ui,sans-serif;letter-spacing:.06em;background:var(--mixed);color:var(--paper)}
.ribbon+main{padding-right:2rem}
h1{font-size:1.9rem;line-height:1.2;margin:.2rem 0 .8rem}
.name,.length{white-space:nowrap}
h2{font-size:1.25rem;margin:2.5rem 0 .6rem}
p{margin:.25rem 0}
p,li,td,figcaption{text-wrap:pretty}
small{display:block;color:var(--soft);font-size:.8rem}
.soft{color:var(--soft)}
code{font-size:.8rem;font-weight:400}
ul{margin:.3rem 0;padding-left:1.2rem}
header{border-left:.35rem solid var(--soft);padding-left:1rem}
header p{margin:.45rem 0}
header.good{border-color:var(--good)}header.mixed{border-color:var(--mixed)}header.bad{border-color:var(--bad)}
dl{display:flex;flex-wrap:wrap;gap:.75rem;margin:1.2rem 0 0}
dl div{flex:1 1 13rem;display:flex;flex-wrap:wrap;align-content:start;gap:0 1rem;background:var(--panel);border:1px solid var(--line);border-radius:.5rem;padding:.7rem .9rem}
dl .double{flex:2 1 26rem}
dt{width:100%;color:var(--soft);font-size:.85rem}
dd{flex:1 1 10rem;margin:0}dd strong{font-size:1.5rem;line-height:1.3}
.stages li{display:grid;grid-template-columns:20rem 6.5rem 1fr;gap:0 .8rem;align-items:center;padding:.2rem 0}
.stages strong{text-align:right}
.stages i{height:.7rem;min-width:3px;border-radius:2px;background:var(--tone)}
.stages,.timeline ol{list-style:none;margin:0;padding:0}
.timeline li{display:grid;grid-template-columns:6rem 1fr 38%;gap:0 .8rem;align-items:center;border-top:1px solid var(--line)}
.timeline time{text-align:right;white-space:nowrap;font-size:.9rem;font-variant-numeric:tabular-nums;color:var(--soft)}
.what{padding:.2rem 0;line-height:1.35}
.track{position:relative;align-self:stretch;min-height:1.6rem;background:var(--grid)}
.trouble{--tone:var(--bad)}.work{--tone:var(--work)}.change{--tone:var(--good)}.people{--tone:var(--people)}
.failed{--tone:var(--bad);--paint:repeating-linear-gradient(135deg,var(--bad) 0 3px,var(--paper) 3px 5px)}
.failed .what::before{content:"✕ ";color:var(--bad)}
.later{position:absolute;right:0;top:50%;transform:translateY(-50%);font-size:.8rem;color:var(--tone)}
.bar,.dot{position:absolute;top:50%;background:var(--paint,var(--tone))}
.bar{height:.7rem;margin-top:-.35rem;min-width:2px;border-radius:2px}
.continues::after{content:"";position:absolute;left:100%;top:-.25rem;border:.6rem solid transparent;border-left:.5rem solid var(--tone);border-right:0}
.dot{width:.7rem;height:.7rem;margin:-.35rem 0 0 -.35rem;border-radius:50%}
.axis{position:relative;height:1.5rem;font-size:.85rem}
.axis span{position:absolute;transform:translateX(-50%);white-space:nowrap}
.timeline .axis{position:sticky;top:0;z-index:1;margin-left:62%;background:var(--paper)}
figure{margin:2rem 0 0}
figure .plot,figure .axis{margin-left:2.6rem}
.legend{display:flex;flex-wrap:wrap;gap:0 1.1rem;margin:.4rem 0 .6rem;font-size:.85rem}
.legend span::before{content:"";display:inline-block;width:1.1rem;height:.7rem;border-radius:2px;background:var(--paint,var(--tone));margin-right:.35rem}
.plot{position:relative;height:7.5rem;border-bottom:1px solid var(--soft);background:var(--grid)}
.plot svg{position:absolute;inset:0;width:100%;height:100%;overflow:visible}
.plot span{position:absolute;right:100%;white-space:nowrap;font-size:.85rem;line-height:1;padding-right:.4rem}
.plot .top{top:-.4em}.plot .bottom{bottom:-.4em}
.series0{--tone:var(--mixed)}.series1{--tone:var(--teal)}.series2{--tone:var(--soft)}
.stroke{fill:none;stroke:var(--tone);stroke-width:2;vector-effect:non-scaling-stroke}
.series1 .stroke{stroke-dasharray:6 2}
.fill{fill:var(--tone);opacity:.15}
table{width:100%;border-collapse:collapse;margin:.6rem 0}
th,td{text-align:left;vertical-align:top;padding:.4rem .8rem .4rem 0;border-top:1px solid var(--line)}
table{table-layout:fixed}
thead th{border:0;color:var(--soft);font-size:.85rem;font-weight:600}
tbody th{font-weight:400}
.badge{white-space:nowrap;font-size:.85rem;color:var(--soft)}
.badge::before{content:"○ "}
.badge.good{color:var(--good)}.badge.good::before{content:"✓ "}
.badge.bad{color:var(--bad)}.badge.bad::before{content:"✕ "}
summary{cursor:pointer;color:var(--soft);font-size:.85rem}
:focus-visible{outline:3px solid var(--work);outline-offset:2px}
@media (max-width:46rem){
h1{font-size:1.5rem}
.stages li{grid-template-columns:1fr auto}
.stages i{grid-column:1/-1;height:.45rem}
.timeline li{grid-template-columns:5.6rem 1fr}
.timeline time{text-align:left;align-self:start;padding-top:.2rem;font-size:.85rem}
.track{grid-column:1/-1;min-height:1.1rem}
.timeline .axis{margin-left:0}
.axis{font-size:.75rem}
.timeline{margin-right:.5rem}
section>table,section>table tbody,section>table tr,section>table td{display:block}
section>table thead{display:none}
section>table tr{border-top:1px solid var(--line);padding:.5rem 0}
section>table td{border:0;padding:.1rem 0}
section>table td:empty{display:none}
section>table td:first-child{font-weight:600}
section>table td small,section>table td li{font-weight:400}
section>table colgroup{display:none}
section>table td:not(:first-child)::before{content:attr(data-head) ": ";color:var(--soft)}
}
@media print{
:root{${lightTheme}}
body{font-size:10pt}
*{print-color-adjust:exact;-webkit-print-color-adjust:exact}
li,tr,figure,dl div{break-inside:avoid}h2{break-after:avoid}
details{display:none}
}
`;
