/* The script of a report. Draws the timeline that is embedded in the page. */
import { drawTimeline } from "./draw.ts";

const { timeline } = JSON.parse(document.getElementById("timeline")!.textContent!);
drawTimeline(document.querySelector("main")!, timeline);
