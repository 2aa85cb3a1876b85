// The Replication tab.

import { byId, show } from './dom.js';
import { followers } from './followers.js';
import { graph } from './graph.js';
import { rove } from './rove.js';
import { rulers } from './rulers.js';

export class Replication {
  constructor() {
    this.markNodes = rove(byId('graph-body'), '.node');
  }

  draw(frame) {
    const place = byId('graph-body');
    show(byId('followers-body'), followers(frame));
    show(place, graph(frame, Math.max(280, place.clientWidth)));
    show(byId('rulers-body'), rulers(frame));
    this.markNodes();
  }
}
