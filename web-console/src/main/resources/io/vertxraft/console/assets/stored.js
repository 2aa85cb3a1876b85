// The user's preferences. Without local storage a choice lasts as long as the page.

const PREFIX = 'raft-console-';

export function stored(name) {
  try {
    return localStorage.getItem(PREFIX + name);
  } catch {
    return null;
  }
}

export function store(name, value) {
  try {
    localStorage.setItem(PREFIX + name, value);
  } catch {
    // The browser denies storage.
  }
}
