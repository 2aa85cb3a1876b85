// Entry point: fetches the capabilities, then shows the page of a group, of a host, or of a list of groups.

import { get } from './api.js';
import { warningStrips } from './banner.js';
import { byId, show } from './dom.js';
import { GroupPage } from './group.js';
import { Groups } from './groups.js';
import { drawLink, drawUser } from './header.js';
import { HostPage } from './host.js';

const RETRY_MS = 3000;

function showGroups(capabilities) {
  document.body.classList.add('many');
  document.title = 'Groups · Raft console';
  drawUser(capabilities.access);
  show(byId('warnings'), warningStrips(capabilities.access?.warnings ?? [], []));
  const groups = new Groups({
    section: byId('groups'), search: byId('groups-search'), sort: byId('groups-sort'), counts: byId('groups-counts'),
    body: byId('groups-body'), previous: byId('groups-previous'), next: byId('groups-next'), place: byId('groups-place'),
  }, drawLink);
  byId('groups').hidden = false;
  groups.read();
}

/** Retries until the member responds, and shows the error meanwhile. A bundle can be opened without a member. */
async function begin(page) {
  while (!page.bundle) {
    try {
      const capabilities = await get('capabilities');
      if (page.bundle) {
        return;
      }
      if (capabilities.host) {
        page.hide();
        new HostPage(page, capabilities).read();
      } else if (capabilities.kind === 'groups') {
        page.hide();
        showGroups(capabilities);
      } else {
        page.start(capabilities);
      }
      return;
    } catch (problem) {
      page.unreachable(problem);
    }
    await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
  }
}

begin(new GroupPage());
