/** A lesson on the smallest lab, whose buttons crash a node, and cut and heal a link. */
export const faultClickLesson = `---
title: By hand
summary: The student causes the faults.
lab: ping
---

## Two nodes

::run[Start]{until=1s}

## A crash

:::predict{#stops}
Do the answers stop?

- [x] Yes
- [ ] No
:::

::continue[Crash the server]{commands="crash server-*" until=1500ms}

## After the crash

:::result{of=stops}
They stop.
:::

::run[Cut the link]{commands="500ms cut client-1 server-1" until=1s}

## After the cut

::continue[Heal the link]{commands="heal client-1 server-1" until=1500ms}

## The end

:::choice{#who}
Who answers?

- [ ] client-1
- [x] server-1
:::
`;
