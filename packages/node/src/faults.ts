// The kinds of faults, the conditions to wait for, and their fields.
// The second part of this file is generated. To rewrite it, run:
// BELLWETHER_REWRITE=1 cargo test -p bellwether-control --lib fields::packages

/** A fault at the time of the call that returned it. */
export interface Fault {
  id: number;
  kind: keyof Faults;
  /** The node that it applies to, if any. */
  node?: number;
  struck: number;
  active: boolean;
}

/** Chooses a node: by its id, as a partition's leader, or as a coordinator. */
export type NodeChoice = Faults["resume"];
/** The fields that all lasting faults on a node share. */
export type NodeFault = Faults["stop"];
/** The fields that all faults on requests share. A request must match all that are given. */
export type RequestFault = Faults["count"];
/** The fields of a fault that applies before or after its request takes effect. */
export type TimedRequestFault = Faults["drop"];
/** The fields that all faults on users share. */
export type UserFault = Faults["expire-credential"];
/** Chooses at most one resource, and an operation. By default it denies all. */
export type PermissionFault = Faults["withdraw-permission"];

// Generated from control/src/fields/table.rs from here on. Do not edit.

/** The kinds of faults, with their fields. */
export interface Faults {
  /** Shut a node down in an orderly way. */
  stop: {
    /** The node with this id (default: the only node). */
    node?: number;
    /** The leader of this topic's partition. */
    topic?: string;
    /** The topic's partition (default: 0). */
    partition?: number;
    /** The coordinator of this group. */
    group?: string;
    /** The coordinator of this transactional id. */
    transactionalId?: string;
    /** All nodes of this rack. */
    rack?: string;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Kill a node, as SIGKILL does. */
  kill: {
    /** The node with this id (default: the only node). */
    node?: number;
    /** The leader of this topic's partition. */
    topic?: string;
    /** The topic's partition (default: 0). */
    partition?: number;
    /** The coordinator of this group. */
    group?: string;
    /** The coordinator of this transactional id. */
    transactionalId?: string;
    /** All nodes of this rack. */
    rack?: string;
    /** Lose what was not flushed, as in a power cut. */
    loseUnflushed?: boolean;
    /** Lose the logs of all partitions, as with a replaced disk. */
    loseDisk?: boolean;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Freeze a node, as SIGSTOP does. */
  pause: {
    /** The node with this id (default: the only node). */
    node?: number;
    /** The leader of this topic's partition. */
    topic?: string;
    /** The topic's partition (default: 0). */
    partition?: number;
    /** The coordinator of this group. */
    group?: string;
    /** The coordinator of this transactional id. */
    transactionalId?: string;
    /** All nodes of this rack. */
    rack?: string;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Cut a node off from clients or from other nodes. */
  cut: {
    /** The node with this id (default: the only node). */
    node?: number;
    /** The leader of this topic's partition. */
    topic?: string;
    /** The topic's partition (default: 0). */
    partition?: number;
    /** The coordinator of this group. */
    group?: string;
    /** The coordinator of this transactional id. */
    transactionalId?: string;
    /** All nodes of this rack. */
    rack?: string;
    /** The other side: clients, nodes, all, or node ids (default: clients). */
    from?: "clients" | "nodes" | "all" | number[];
    /** Which traffic of the node is cut (default: both). */
    direction?: "both" | "in" | "out";
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Fail a node's writes for lack of space. */
  "disk-full": {
    /** The node with this id (default: the only node). */
    node?: number;
    /** The leader of this topic's partition. */
    topic?: string;
    /** The topic's partition (default: 0). */
    partition?: number;
    /** The coordinator of this group. */
    group?: string;
    /** The coordinator of this transactional id. */
    transactionalId?: string;
    /** All nodes of this rack. */
    rack?: string;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Slow down each write and flush of a node. */
  "disk-slow": {
    /** How long each write and each flush takes. */
    ms: number;
    /** The node with this id (default: the only node). */
    node?: number;
    /** The leader of this topic's partition. */
    topic?: string;
    /** The topic's partition (default: 0). */
    partition?: number;
    /** The coordinator of this group. */
    group?: string;
    /** The coordinator of this transactional id. */
    transactionalId?: string;
    /** All nodes of this rack. */
    rack?: string;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Stop a node if it runs, start it, and wait until it serves. */
  restart: {
    /** The node with this id (default: the only node). */
    node?: number;
    /** The leader of this topic's partition. */
    topic?: string;
    /** The topic's partition (default: 0). */
    partition?: number;
    /** The coordinator of this group. */
    group?: string;
    /** The coordinator of this transactional id. */
    transactionalId?: string;
    /** Stop waiting after this time (default: 30s). */
    timeoutMs?: number;
  };
  /** Let a paused node continue. */
  resume: {
    /** The node with this id (default: the only node). */
    node?: number;
    /** The leader of this topic's partition. */
    topic?: string;
    /** The topic's partition (default: 0). */
    partition?: number;
    /** The coordinator of this group. */
    group?: string;
    /** The coordinator of this transactional id. */
    transactionalId?: string;
  };
  /** Respond to requests with an error. */
  error: {
    /** Kafka's name or code of the error. */
    error: string | number;
    /** Before or after the request takes effect (default: before). */
    when?: "before" | "after";
    /** Only this kind of request, such as Produce or OffsetCommit. */
    api?: string;
    /** Only requests with this client.id. */
    clientId?: string;
    /** Only requests for this topic. */
    topic?: string;
    /** Only requests for this partition. */
    partition?: number;
    /** Only requests for this group. */
    group?: string;
    /** Only requests with this transactional id. */
    transactionalId?: string;
    /** Only requests to this node. */
    node?: number;
    /** End the fault once it has been applied to this many requests (default: no limit). */
    times?: number;
    /** Start with the N-th matching request (default: 1). */
    fromRequest?: number;
    /** Apply the fault to each matching request with this probability (default: 1). */
    probability?: number;
    /** Seed for the probability (default: 0). */
    seed?: number;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Delay requests or their responses. */
  delay: {
    /** How long each delay or throttle lasts. */
    ms: number;
    /** Before or after the request takes effect (default: before). */
    when?: "before" | "after";
    /** Only this kind of request, such as Produce or OffsetCommit. */
    api?: string;
    /** Only requests with this client.id. */
    clientId?: string;
    /** Only requests for this topic. */
    topic?: string;
    /** Only requests for this partition. */
    partition?: number;
    /** Only requests for this group. */
    group?: string;
    /** Only requests with this transactional id. */
    transactionalId?: string;
    /** Only requests to this node. */
    node?: number;
    /** End the fault once it has been applied to this many requests (default: no limit). */
    times?: number;
    /** Start with the N-th matching request (default: 1). */
    fromRequest?: number;
    /** Apply the fault to each matching request with this probability (default: 1). */
    probability?: number;
    /** Seed for the probability (default: 0). */
    seed?: number;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Throttle clients, as a quota does. */
  throttle: {
    /** How long each delay or throttle lasts. */
    ms: number;
    /** Only this kind of request, such as Produce or OffsetCommit. */
    api?: string;
    /** Only requests with this client.id. */
    clientId?: string;
    /** Only requests for this topic. */
    topic?: string;
    /** Only requests for this partition. */
    partition?: number;
    /** Only requests for this group. */
    group?: string;
    /** Only requests with this transactional id. */
    transactionalId?: string;
    /** Only requests to this node. */
    node?: number;
    /** End the fault once it has been applied to this many requests (default: no limit). */
    times?: number;
    /** Start with the N-th matching request (default: 1). */
    fromRequest?: number;
    /** Apply the fault to each matching request with this probability (default: 1). */
    probability?: number;
    /** Seed for the probability (default: 0). */
    seed?: number;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Close the connection instead of responding. */
  drop: {
    /** Before or after the request takes effect (default: before). */
    when?: "before" | "after";
    /** Only this kind of request, such as Produce or OffsetCommit. */
    api?: string;
    /** Only requests with this client.id. */
    clientId?: string;
    /** Only requests for this topic. */
    topic?: string;
    /** Only requests for this partition. */
    partition?: number;
    /** Only requests for this group. */
    group?: string;
    /** Only requests with this transactional id. */
    transactionalId?: string;
    /** Only requests to this node. */
    node?: number;
    /** End the fault once it has been applied to this many requests (default: no limit). */
    times?: number;
    /** Start with the N-th matching request (default: 1). */
    fromRequest?: number;
    /** Apply the fault to each matching request with this probability (default: 1). */
    probability?: number;
    /** Seed for the probability (default: 0). */
    seed?: number;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Never respond to requests. */
  hang: {
    /** Before or after the request takes effect (default: before). */
    when?: "before" | "after";
    /** Only this kind of request, such as Produce or OffsetCommit. */
    api?: string;
    /** Only requests with this client.id. */
    clientId?: string;
    /** Only requests for this topic. */
    topic?: string;
    /** Only requests for this partition. */
    partition?: number;
    /** Only requests for this group. */
    group?: string;
    /** Only requests with this transactional id. */
    transactionalId?: string;
    /** Only requests to this node. */
    node?: number;
    /** End the fault once it has been applied to this many requests (default: no limit). */
    times?: number;
    /** Start with the N-th matching request (default: 1). */
    fromRequest?: number;
    /** Apply the fault to each matching request with this probability (default: 1). */
    probability?: number;
    /** Seed for the probability (default: 0). */
    seed?: number;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Count requests without changing them. */
  count: {
    /** Only this kind of request, such as Produce or OffsetCommit. */
    api?: string;
    /** Only requests with this client.id. */
    clientId?: string;
    /** Only requests for this topic. */
    topic?: string;
    /** Only requests for this partition. */
    partition?: number;
    /** Only requests for this group. */
    group?: string;
    /** Only requests with this transactional id. */
    transactionalId?: string;
    /** Only requests to this node. */
    node?: number;
    /** End the fault once it has been applied to this many requests (default: no limit). */
    times?: number;
    /** Start with the N-th matching request (default: 1). */
    fromRequest?: number;
    /** Apply the fault to each matching request with this probability (default: 1). */
    probability?: number;
    /** Seed for the probability (default: 0). */
    seed?: number;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Make the Schema Registry respond with an error. */
  "registry-error": {
    /** The registry's error code, or an HTTP status (default: 50001). */
    code?: number;
    /** Before or after the request takes effect (default: before). */
    when?: "before" | "after";
    /** Only requests with this HTTP method. */
    method?: "GET" | "POST" | "PUT" | "DELETE";
    /** Only requests that name this subject. */
    subject?: string;
    /** Only requests for this path or below it, such as /schemas/ids. */
    path?: string;
    /** End the fault once it has been applied to this many requests (default: no limit). */
    times?: number;
    /** Start with the N-th matching request (default: 1). */
    fromRequest?: number;
    /** Apply the fault to each matching request with this probability (default: 1). */
    probability?: number;
    /** Seed for the probability (default: 0). */
    seed?: number;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Delay the Schema Registry's requests or responses. */
  "registry-delay": {
    /** How long each delay or throttle lasts. */
    ms: number;
    /** Before or after the request takes effect (default: before). */
    when?: "before" | "after";
    /** Only requests with this HTTP method. */
    method?: "GET" | "POST" | "PUT" | "DELETE";
    /** Only requests that name this subject. */
    subject?: string;
    /** Only requests for this path or below it, such as /schemas/ids. */
    path?: string;
    /** End the fault once it has been applied to this many requests (default: no limit). */
    times?: number;
    /** Start with the N-th matching request (default: 1). */
    fromRequest?: number;
    /** Apply the fault to each matching request with this probability (default: 1). */
    probability?: number;
    /** Seed for the probability (default: 0). */
    seed?: number;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Make the Schema Registry close the connection instead of responding. */
  "registry-drop": {
    /** Before or after the request takes effect (default: before). */
    when?: "before" | "after";
    /** Only requests with this HTTP method. */
    method?: "GET" | "POST" | "PUT" | "DELETE";
    /** Only requests that name this subject. */
    subject?: string;
    /** Only requests for this path or below it, such as /schemas/ids. */
    path?: string;
    /** End the fault once it has been applied to this many requests (default: no limit). */
    times?: number;
    /** Start with the N-th matching request (default: 1). */
    fromRequest?: number;
    /** Apply the fault to each matching request with this probability (default: 1). */
    probability?: number;
    /** Seed for the probability (default: 0). */
    seed?: number;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** End a user's SASL sessions, and refuse new logins. */
  "expire-credential": {
    /** Only this user (default: all clients). */
    user?: string;
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Deny requests, as a missing ACL does. */
  "withdraw-permission": {
    /** Only this user (default: all clients). */
    user?: string;
    /** Only on this topic. */
    topic?: string;
    /** Only on this group. */
    group?: string;
    /** Only on this transactional id. */
    transactionalId?: string;
    /** Only this operation (default: all). */
    operation?: "Read" | "Write" | "Create" | "Delete" | "Alter" | "Describe" | "DescribeConfigs" | "AlterConfigs";
    /** End the fault after this time (default: when cleared). */
    forMs?: number;
  };
  /** Move a partition's leadership. */
  elect: {
    /** The topic. */
    topic: string;
    /** The topic's partition (default: 0). */
    partition?: number;
    /** The new leader (default: another replica). */
    leader?: number;
    /** Elect a replica that is not in sync, which can lose records. */
    unclean?: boolean;
  };
  /** Move the coordinator of a group or a transactional id. */
  "move-coordinator": {
    /** The group. */
    group: string;
    /** The new coordinator (default: another node). */
    to?: number;
  } | {
    /** The transactional id. */
    transactionalId: string;
    /** The new coordinator (default: another node). */
    to?: number;
  };
  /** End the sessions of a group's members, or of a broker. */
  "end-session": {
    /** The members of this group. */
    group: string;
    /** Only the member with this member id or group.instance.id. */
    member?: string;
    /** Only the members with this client.id. */
    clientId?: string;
  } | {
    /** The broker with this id. */
    node: number;
  };
  /** Age records, group sessions, transactions, producers and committed offsets. */
  jump: {
    /** How much time passes. */
    ms: number;
  };
}

/** The conditions of a wait, with their fields. */
export interface Conditions {
  /** A fault has been applied to requests. */
  struck: {
    /** The fault's id (default: the newest fault on requests). */
    fault?: Fault | number;
    /** Applied to at least this many requests (default: 1). */
    times?: number;
  };
  /** A group is stable, and its members have their assignments. */
  stable: {
    /** The group. */
    group: string;
    /** Exactly this many members (default: at least one). */
    members?: number;
  };
  /** Every running node knows a topic and its leaders. */
  topic: {
    /** The topic. */
    topic: string;
  };
  /** A topic's replicas are in sync. */
  "in-sync": {
    /** The topic. */
    topic: string;
    /** Only this partition (default: all). */
    partition?: number;
    /** Exactly this many replicas are in sync (default: all). */
    replicas?: number;
  };
  /** A topic has running leaders that every running node knows. */
  leader: {
    /** The topic. */
    topic: string;
    /** Only this partition (default: all). */
    partition?: number;
    /** The leader is this node. */
    node?: number;
  };
  /** A group has committed everything in a topic. */
  consumed: {
    /** The group. */
    group: string;
    /** The topic. */
    topic: string;
  };
  /** Nodes serve clients. */
  ready: {
    /** Only this node (default: all). */
    node?: number;
  };
}
