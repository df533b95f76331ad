import { after, now } from "./time";
import { clearTimeout } from "./timers";

type Action = (moment: number) => void;

/**
 * Runs the actions that are due at the same time from one timer, so that their calls can be shared. With a timer each,
 * Node.js would send the call of the first before it runs the second.
 */
export class Timetable {
  private readonly slots = new Map<number, { actions: Set<Action>; timer: NodeJS.Timeout }>();

  /** All actions of one time get the same reading of the clock. Returns a function that cancels the action. */
  at(time: number, action: Action): () => void {
    const slot = this.slots.get(time) ?? { actions: new Set(), timer: after(time - now(), () => this.run(time)) };
    this.slots.set(time, slot);
    slot.actions.add(action);
    return () => {
      slot.actions.delete(action);
      if (slot.actions.size || this.slots.get(time) !== slot) return;
      clearTimeout(slot.timer);
      this.slots.delete(time);
    };
  }

  private run(time: number): void {
    const { actions } = this.slots.get(time)!;
    const moment = now();
    this.slots.delete(time);
    for (const action of actions) action(moment);
  }
}
