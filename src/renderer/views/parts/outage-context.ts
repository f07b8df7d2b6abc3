/** Lets the parts of a view know that the run has an outage, or a reason for one, at the displayed time. */
import { createContext } from "react";

/** The panel of the view provides it from the run's health. */
export const OutageContext = createContext(false);

/** True within a view's summary line while the service is held up, where earlier results must not get a green tick. */
export const MutedContext = createContext(false);
