/** The player's CSS. It is apart from the board's, so that a page with only a board doesn't load it. */
import { fonts } from "../svg/typeset.ts";
import { bookFace as book } from "./figure-window.ts";
import { baseStyle, movesStyle } from "./style.ts";

const figureStyle = `
.figure{overflow-x:hidden;scrollbar-width:thin;font-family:${fonts.sans}}
.names{position:sticky;top:0;z-index:1;height:32px;background:var(--paper)}
.names>b{position:absolute;bottom:2px;translate:-50%;font-size:13px;line-height:17px;white-space:nowrap;overflow:hidden;text-overflow:ellipsis}
.staggered>b{bottom:0;line-height:15px}.staggered>b:nth-child(odd){bottom:15px}
.whole .names .wrong::after{content:" ✗";color:var(--bad)}
.whole .names .stuck{padding:0 5px;border-radius:9px;background:var(--dawn);box-shadow:inset 0 0 0 1px var(--stuck)}
.symbols{display:flex;flex-wrap:wrap;gap:0 10px;align-content:center;height:100%;margin-left:calc(var(--lanes) + 12px);overflow:hidden;font-size:12px;line-height:15px;color:var(--soft)}
.symbols span{display:flex;align-items:center;gap:2px}.symbols svg{width:15px;height:15px}
.events{position:relative;margin-bottom:6px;outline:0}
.events>svg{position:absolute;left:0;top:0;overflow:visible;pointer-events:none;clip-path:inset(-9px -9px var(--future))}
.row{display:flex;align-items:center;height:var(--height);padding:0 10px 0 var(--lanes);scroll-margin:32px 0 44px;font:var(--size)/var(--leading) ${book};color:var(--soft);cursor:pointer}
.row>b{flex:none;min-width:24px;margin:0 9px 0 3px;padding:0 3px;border-radius:12px;text-align:center;font:12px/22px ${fonts.sans}}
.row>div{min-width:0}
.row span{display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:var(--lines);overflow:hidden;overflow-wrap:anywhere}
.row code{display:none;font-size:12px;line-height:16px;font-weight:400;color:var(--soft);-webkit-box-orient:vertical;-webkit-line-clamp:var(--detail-lines);overflow:hidden;overflow-wrap:anywhere}
.row:hover{background:var(--band)}
.row.marked{font-weight:700;color:var(--ink)}
.row.marked>b{font-weight:700;color:var(--ink);background:var(--paper);box-shadow:inset 0 0 0 1.2px var(--edge)}
.row[aria-selected=true]{color:var(--ink);background:var(--dawn);box-shadow:inset 4px 0 var(--now)}
.row[aria-selected=true]>b{font-weight:700;color:var(--on-now);background:var(--now)}
.row:is([aria-selected=true],.marked) code{display:-webkit-box}
.events:focus-visible [aria-selected=true]{outline:2px solid var(--edge);outline-offset:-2px}
.row.bad:not(.later){color:var(--bad);background:var(--hurt)}
.row.later>div{visibility:hidden}
.row.fold{background:var(--band);font:12px/15px ${fonts.sans}}.row.fold:hover span{text-decoration:underline}
[data-form=dense] .row>b{line-height:17px}.figure .row.fold>b{line-height:15px}
.figure:not(.whole) .ending{visibility:hidden}
.ending{padding:0 20px;font-size:13px;line-height:18px;font-weight:700;color:var(--stuck)}
.narrow .events .row>div{width:1px;clip-path:inset(50%)}.narrow .events .row>b{margin-right:0}
.narrow .symbols{height:auto;margin:6px 12px}
.sentences .row{height:auto;padding:4px 12px 4px 6px;font-size:15px;line-height:19px}.sentences .row span{display:block}
@media(prefers-reduced-motion:no-preference){.events>svg{transition:clip-path .5s}}`;

/** The page limits the height of the drawing and its tables with `--room`. */
export const playerStyle = `${baseStyle}
.player{container-type:inline-size;--limit:var(--room,min(70vh,680px))}
.frame{border:1px solid var(--line);border-radius:8px;overflow:clip;background:var(--paper)}
.stage{position:relative;display:flex;flex-direction:column;max-height:var(--limit)}
.gauge{position:absolute;width:100%;height:var(--limit);pointer-events:none}
[hidden]{display:none!important}
slot{flex:none;display:flex;justify-content:end}
.window{position:relative;flex:1 1 auto;min-height:0;overflow:auto;overflow-anchor:none;overscroll-behavior:auto;outline:0}
.stage:has(>.window:focus-visible)::after{content:"";position:absolute;inset:0;z-index:2;border:2px solid var(--n2);pointer-events:none}
${figureStyle}
.remarks{margin-bottom:6px;font-size:13px}
.remarks:empty{display:none}
.tables{position:relative;flex:none;display:flex;flex-wrap:wrap;gap:4px 12px;max-height:calc(var(--limit)*.38);padding:6px 10px;overflow:auto;border-top:1px solid var(--line);outline-offset:-3px}
.tables:empty{display:none}
table{align-self:start;border-collapse:collapse;font-size:12px;line-height:15px}
caption{text-align:left;font:12px/16px system-ui,"Noto Sans",sans-serif;color:var(--soft);border-bottom:2px solid var(--own);white-space:nowrap}
caption b{color:var(--own)}
.fresh caption{background:var(--dawn)}
th+*,td+*{border-left:1px solid var(--line)}
th,td{padding:0 5px;text-align:left;vertical-align:top;overflow-wrap:break-word}
th,td.none{font-weight:400;color:var(--soft)}
td.changed{box-shadow:inset 0 0 0 1px var(--edge)}
[data-longest]{display:grid}
[data-longest]>span,[data-longest]::after{grid-area:1/1}
[data-longest]::after{content:attr(data-longest);visibility:hidden}
.legend{display:flex;flex-wrap:wrap;gap:2px 12px;margin-top:10px;font-size:12px;color:var(--soft)}
.legend li{display:flex;align-items:center;gap:4px}
.legend svg{flex:none;width:16px;height:16px}
.beside{padding:10px 16px 16px;border-top:1px solid var(--line);overflow-wrap:anywhere}
.acts{display:flex;gap:6px;align-items:center}
button{min-width:40px;min-height:36px;padding:0 10px;font:inherit;font-weight:650;color:var(--on-now);background:var(--now);border:0;border-radius:8px;cursor:pointer}
button[aria-disabled=true]{color:var(--soft);background:none;box-shadow:inset 0 0 0 1.5px var(--line);cursor:default}
.where{margin-left:auto;color:var(--soft)}
p,ol,ul,dl{margin:0;padding:0}
code{font:13px/1.5 ui-monospace,Menlo,Consolas,"DejaVu Sans Mono",monospace}
small{margin-left:8px;font-size:12px;font-weight:400;color:var(--soft)}
.title{margin-top:12px;font-size:13px;line-height:20px;font-weight:650}
.sentence{margin-top:10px;font:17px/1.4 ${book}}
.broken{margin-top:8px;font-weight:650;color:var(--bad)}
.code{margin-top:10px;padding:6px 10px;background:var(--dawn);border-left:4px solid var(--now)}
.path{margin-top:10px}
.path p{position:relative;display:flex;flex-wrap:wrap;align-items:baseline;padding:0 6px 0 30px;border-left:4px solid transparent}
.path span{position:absolute;left:0;width:26px;text-align:right;font-size:12px;line-height:18px;color:var(--soft)}
.path code{font-size:12px;white-space:pre-wrap;padding-left:8ch;text-indent:-8ch}
.path small{margin-left:auto;padding-left:12px;line-height:18px;color:var(--ink);font-style:italic}
.path .ran{background:var(--dawn);border-color:var(--now)}
.path :is(.header,.return){margin-top:3px}
.path .header code,.path .cut small{font-weight:700}
.other-event{margin-top:6px;border-top:1px solid var(--line)}
.other-event button{min-height:24px;padding:0 6px;font-size:13px;color:var(--ink);background:none;text-decoration:underline var(--edge);text-underline-offset:3px;outline-offset:-2px}
.other-event .path{margin-top:0}
ol.effects{padding-left:20px}
ul{list-style:none}
ul.changes{margin-top:6px;color:var(--soft)}
ul.changes,ul.printed{font:13px/1.5 ui-monospace,Menlo,Consolas,"DejaVu Sans Mono",monospace}
.node{margin-top:12px;padding-left:12px;border-left:3px solid var(--own)}
.name{font-weight:650;color:var(--own)}
.none{color:var(--soft)}
dl div{display:flex;gap:10px}
dt{flex:0 0 auto;min-width:9ch;max-width:45%;color:var(--soft)}
dd{margin:0;min-width:0}
.changed{background:var(--dawn)}
ol.log{list-style:none}
details{margin-top:14px}
summary{cursor:pointer;color:var(--soft)}
${movesStyle}
.dock{flex:none;display:flex;flex-wrap:wrap;gap:6px;max-height:calc(var(--limit)*.4);padding:8px;overflow:auto;font-size:13px}
.dock div,.dock button{min-height:28px}.dock button{min-width:30px;padding:0 7px}.dock .main{font-weight:400}
.pane .frame{border:0;border-radius:0}
.pane :is(.acts,.remarks,.broken),.bare :is(.tables,.beside){display:none}
.pane{--beside:40px}.pane:has(.details>details[open]){--beside:140px}
.pane .beside{max-height:var(--beside);padding:0 12px 8px;overflow:auto;outline-offset:-3px}
.pane:not(.bare){--limit:calc(var(--room) - var(--beside))}
@container (max-width:899px){.pane :is(.sentence,.details>.changes,.details>.code,.details>.path,.other-event,.other-event+.title,.details>.printed){display:none}.pane details{margin-top:6px}}
@container (max-width:480px){.beside{padding:8px 12px 12px}.sentence{margin-top:6px;font-size:15px}}
@container (min-width:900px){
.pane .stage{--limit:var(--room)}
.pane .beside{max-height:var(--room)}
.player:not(.bare) .frame{display:grid;grid-template-columns:minmax(0,1fr) 380px}
.player.has-paths:not(.bare) .frame{grid-template-columns:minmax(0,1fr) minmax(380px,48%)}
.beside{max-height:var(--limit);overflow:auto;border-top:0;border-left:1px solid var(--line)}
}
@media print{.acts{display:none}.stage,.tables,.beside{max-height:none}}
`;
