// The Metrics tab of a host's page.

import { COUNT, SHARE, SIZE, TIME } from './charts.js';
import { ChartPanel } from './metrics.js';

const SECTIONS = {
  Workload: [
    { title: 'Writes per second', of: { writesPerSecond: 'Cluster' }, ...COUNT },
    { title: 'Reads per second', of: { readsPerSecond: 'Cluster' }, ...COUNT },
    { title: 'Commit latency', of: { commitP50Ms: 'p50', commitP99Ms: 'p99' }, ...TIME },
    { title: 'Writes per second by node', of: { nodeWritesPerSecond: null }, ...COUNT },
  ],
  Availability: [
    { title: 'Failed calls per second', of: { failuresPerSecond: 'Cluster' }, ...COUNT },
    { title: 'Nodes up', of: { nodesUp: 'Cluster' }, ...COUNT, least: 2, isLowBad: true, isEven: true },
    { title: 'Unavailable groups', of: { unavailableGroups: 'Cluster' }, ...COUNT, least: 2 },
    { title: 'Replicas without a leader', of: { leaderlessReplicas: null }, ...COUNT, least: 2 },
    { title: 'Leaders', of: { leaders: null }, ...COUNT },
  ],
  Resources: [
    { title: 'CPU', of: { cpuPercent: null }, ...SHARE, least: 10 },
    { title: 'Heap used', of: { heapUsedBytes: null }, ...SIZE },
    { title: 'Disk free', of: { diskFreeBytes: null }, ...SIZE, isLowBad: true },
    { title: 'Replicas', of: { replicas: null }, ...COUNT },
  ],
};

export class HostMetrics {
  constructor(page) {
    this.page = page;
    this.panel = new ChartPanel(page, 'host-', SECTIONS);
  }

  draw() {
    this.panel.draw({ marks: (this.page.outages.answer?.outages ?? []).map((outage) => outage.fromMs), meaning: 'node failures' });
  }
}
