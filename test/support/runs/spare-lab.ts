import { labText } from "./lab-run.ts";

/** The lab `front-door` with few visitors. web-4 and web-5 are spares, and the repair of web-3 switches web-4 on. */
export const spareLabText: string = labText("front-door")
	.replace("id: front-door", "id: spare-door")
	.replace("    role: web\n", "    role: web\n    spare: 2\n")
	.replace("default: 500\n", "default: 30\n")
	.replace("12s restart web-3", "12s restart web-3 web-4");
