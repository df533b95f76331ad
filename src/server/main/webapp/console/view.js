/** Shows the page of the queue that the address names, or else the overview. */

export const shownQueue = new URLSearchParams(location.search).get('queue') || null;

export function addressOfQueue(queue) {
  return `?${new URLSearchParams({ queue })}`;
}

if (shownQueue) {
  const page = document.getElementById('queue-page');
  document.getElementById('main').hidden = true;
  document.querySelector('.skip').href = '#queue-page';
  page.append(document.getElementById('events'));
  page.hidden = false;
}
