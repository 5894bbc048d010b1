(ns dev.ariadne.checker.elle.versions
  "Derives the order of each register's versions from the assumptions :wfr-keys?, :sequential-keys?, :linearizable-keys?
  and :transaction-order, and the dependencies between transactions from that order.

  An access describes one transaction's use of one key. It has the :txn number, the :op and the :key. Its :read is the
  version that it saw first, and its :write is the version that it left. Each is absent, or a map with :value and :step."
  (:import (dev.ariadne.checker.transaction.history TransactionHistory)))

(defn- accesses-of [txn op]
  (let [ok? (= :ok (:type op))]
    (->> (map-indexed vector (:value op))
         (reduce (fn [by-key [step [f k v]]]
                   (cond
                     (not (#{:r :read} f))               (assoc-in by-key [k :write] {:value v, :step step})
                     (and ok? (not (contains? by-key k))) (assoc-in by-key [k :read] {:value v, :step step})
                     :else                               by-key))
                 {})
         (map (fn [[k access]] (assoc access :txn txn, :op op, :key k, :ok? ok?))))))

(defn- link
  "Returns the pair of versions that an order of two accesses implies."
  [earlier later]
  [(:value (or (:write earlier) (:read earlier))) (:value (or (:read later) (:write later)))])

(defn- within-transactions [accesses]
  (for [{:keys [read write]} accesses :when (and read write)]
    [(:value read) (:value write)]))

(defn- within-processes [accesses]
  (for [own             (vals (group-by (comp :process :op) accesses))
        [earlier later] (partition 2 1 own)
        :when           (:ok? earlier)]
    (link earlier later)))

(defn- in-real-time
  "Links each access to the latest of those that ended before it began. The earlier ones follow by transitivity."
  [^TransactionHistory history accesses]
  (let [events (sort-by first (concat (for [access accesses] [(.invoked history (int (:txn access))) :begin access])
                                      (for [access accesses :when (:ok? access)] [(.ended history (int (:txn access))) :end access])))]
    (:links (reduce (fn [{:keys [latest before] :as state} [_ event access]]
                      (case event
                        :begin (-> state
                                   (assoc-in [:before (:txn access)] (keys latest))
                                   (update :links into (map #(link % access)) (vals latest)))
                        :end   (assoc state :latest (assoc (apply dissoc latest (before (:txn access))) (:txn access) access))))
                    {:latest {}, :before {}, :links []}
                    events))))

(defn- in-given-order [order accesses]
  (let [position #(get order (:index (:op %)))]
    (->> accesses
         (filter #(and (:write %) (position %)))
         (sort-by position)
         (map (comp :value :write))
         (partition 2 1))))

(defn- version-order
  "Returns a set of [earlier later] pairs of one key's values. The initial value nil precedes all others."
  [opts ^TransactionHistory history accesses]
  (let [assumed (concat (when (:wfr-keys? opts) (within-transactions accesses))
                        (when (or (:sequential-keys? opts) (:linearizable-keys? opts)) (within-processes accesses))
                        (when (and (:linearizable-keys? opts) (.timed history)) (in-real-time history accesses))
                        (when-let [order (:transaction-order opts)] (in-given-order order accesses)))
        pairs   (into #{} (comp (map vec) (remove #(apply = %))) assumed)
        later   (into #{} (map second) pairs)]
    ; A version with a predecessor already follows nil, unless it lies on or after a cycle.
    (into pairs
          (comp (mapcat (juxt :read :write)) (keep :value) (remove #(contains? later %)) (map #(vector nil %)))
          accesses)))

(defn- find-cycle
  "Returns the values on a cycle of the order, or nil. It removes values without predecessors, and walks back from a remaining one."
  [pairs]
  (let [successors (group-by first pairs)
        remaining  (loop [predecessors (update-vals (group-by second pairs) #(into #{} (map first) %))
                          free         (vec (remove #(contains? predecessors %) (keys successors)))]
                     (if (empty? free)
                       predecessors
                       (let [value (peek free)
                             next  (map second (successors value))
                             fewer (reduce #(update %1 %2 disj value) predecessors next)
                             freed (filter #(empty? (fewer %)) next)]
                         (recur (apply dissoc fewer freed) (into (pop free) freed)))))]
    (when (seq remaining)
      (let [back  #(first (remaining %))
            start (nth (iterate back (key (first remaining))) (count remaining))]
        (into #{start} (take-while #(not= start %)) (rest (iterate back start)))))))

(defn- dependencies
  "Returns maps of the :kind of a dependency, and the [access :read-or-write] at its ends :from and :to."
  [pairs accesses]
  (let [writers (into {} (for [access accesses :when (:write access)] [(:value (:write access)) access]))
        readers (group-by (comp :value :read) (filter :read accesses))]
    (concat (for [[value writer] writers, reader (readers value)]
              {:kind :wr, :from [writer :write], :to [reader :read]})
            (for [[earlier later] pairs :when (and (writers earlier) (writers later))]
              {:kind :ww, :from [(writers earlier) :write], :to [(writers later) :write]})
            (for [[earlier later] pairs :when (writers later), reader (readers earlier)]
              {:kind :rw, :from [reader :read], :to [(writers later) :write]}))))

(defn assumed?
  "Returns whether the options make an assumption about the order of versions."
  [opts]
  (boolean (some #(get opts %) [:wfr-keys? :sequential-keys? :linearizable-keys? :transaction-order])))

(defn analyze
  "Returns the keys whose versions contradict the assumptions as :cyclic, and the :dependencies of the other keys.
  ops has the completion of each of the history's transactions, or else its invocation."
  [opts history ops]
  (->> (map-indexed #(when (not= :fail (:type %2)) (accesses-of %1 %2)) ops)
       (apply concat)
       (group-by :key)
       (reduce (fn [result [k accesses]]
                 (let [pairs (version-order opts history accesses)]
                   (if-let [values (find-cycle pairs)]
                     (update result :cyclic conj {:type :cyclic-versions, :key k, :scc values})
                     (update result :dependencies into (dependencies pairs accesses)))))
               {:cyclic [], :dependencies []})))
