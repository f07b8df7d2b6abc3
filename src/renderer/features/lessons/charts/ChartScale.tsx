/** Shares one y-axis maximum between charts that are compared. */
import {
	createContext,
	type ReactElement,
	type ReactNode,
	useCallback,
	useContext,
	useEffect,
	useId,
	useMemo,
	useState,
} from "react";

interface Scale {
	/** The largest maximum that any chart has reported. */
	readonly max: number;
	report(chartId: string, max: number): void;
}

const ScaleContext = createContext<Scale | null>(null);

export function ChartScale({ children }: { readonly children: ReactNode }): ReactElement {
	const [maxByChart, setMaxByChart] = useState<ReadonlyMap<string, number>>(new Map());
	const report = useCallback(
		(chartId: string, max: number) =>
			setMaxByChart((previous) => (previous.get(chartId) === max ? previous : new Map([...previous, [chartId, max]]))),
		[],
	);
	const max = Math.max(0, ...maxByChart.values());
	const scale = useMemo(() => ({ max, report }), [max, report]);
	return <ScaleContext value={scale}>{children}</ScaleContext>;
}

/** Reports this chart's maximum and returns the shared one. */
export function useSharedAxisMax(ownMax: number): number {
	const scale = useContext(ScaleContext);
	const chartId = useId();
	const report = scale?.report;
	useEffect(() => report?.(chartId, ownMax), [report, chartId, ownMax]);
	return Math.max(ownMax, scale?.max ?? 0);
}
