/** The tool in use, which depends on both the armed tool and the picked nodes. */
import { useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import type { Tool } from "../state/commands/tool.ts";

export function useTool(): Tool {
	const { selection } = useRun();
	useRunState((state) => state.picked.size > 0);
	return useStore(selection.tools, () => selection.tool);
}

/** The node whose clock the Clock tool shows; null with another tool, or while no node is selected. */
export function useClockNode(): number | null {
	const tool = useTool();
	const node = useRunState(({ selection }) => (selection?.kind === "node" ? selection.node : null));
	return tool.kind === "clock" ? node : null;
}
