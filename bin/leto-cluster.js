#!/usr/bin/env node
import { load } from './load.js';

load('leto-cluster').then(({ runLetoCluster }) => runLetoCluster(process.argv));
