/** Service-specific lesson drawings, by the view name given in a `::show` block. */
import type { ComponentType } from "react";
import { CartsDrawing } from "./CartsDrawing.tsx";
import { ChatDrawing } from "./ChatDrawing.tsx";
import { ClocksDrawing } from "./ClocksDrawing.tsx";
import type { DrawingProps } from "./ClusterDrawing.tsx";
import { CouplingDrawing } from "./CouplingDrawing.tsx";
import { DeadlockDrawing } from "./DeadlockDrawing.tsx";
import { DrivesDrawing } from "./DrivesDrawing.tsx";
import { FilesDrawing } from "./FilesDrawing.tsx";
import { FilmDrawing } from "./FilmDrawing.tsx";
import { LogDrawing } from "./LogDrawing.tsx";
import { PairDrawing } from "./PairDrawing.tsx";
import { ShellDrawing } from "./ShellDrawing.tsx";

export const serviceDrawings: ReadonlyMap<string, ComponentType<DrawingProps>> = new Map([
	["broadcast", ChatDrawing],
	["carts", CartsDrawing],
	["clocks", ClocksDrawing],
	["coupling", CouplingDrawing],
	["deadlock", DeadlockDrawing],
	["drives", DrivesDrawing],
	["files", FilesDrawing],
	["pair", PairDrawing],
	["raft", LogDrawing],
	["streaming", FilmDrawing],
	["shell", ShellDrawing],
]);
