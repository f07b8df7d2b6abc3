// Echo.
import { on } from "./node.js";

on("echo", ({ echo }) => ({ echo }));
