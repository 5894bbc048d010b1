(ns dev.ariadne.checker.elle.check
  "The isolation checker with Elle's interface. It takes options and a history of Clojure maps, and returns a map with
  Elle's keys. The metadata of that map has :outcomes, the numbers of :succeeded, :failed and :indeterminate
  transactions. See dev.ariadne.checker.elle.list-append and dev.ariadne.checker.elle.rw-register."
  (:require [clojure.java.io :as io]
            [dev.ariadne.checker.elle.anomalies :as anomalies]
            [dev.ariadne.checker.elle.versions :as versions]
            [dev.ariadne.checker.knossos.history :as history]
            [dev.ariadne.checker.knossos.options :as options])
  (:import (dev.ariadne.checker.edn Keyword Symbol)
           (dev.ariadne.checker.history Outcome)
           (dev.ariadne.checker.transaction.graph Cycle Dependencies Dependency EdgeList Graph$Time Scope)
           (dev.ariadne.checker.transaction.isolation IsolationChecker IsolationVerdict)
           (dev.ariadne.checker.transaction.history ObjectKind TransactionRecorder)
           (dev.ariadne.checker.transaction.model ConsistencyModel Decision Occurrence Phenomenon Reason)
           (dev.ariadne.checker.transaction.report IsolationReport)
           (java.util List)))

(set! *unchecked-math* :warn-on-boxed)

(defn- to-java
  "Converts a key or value to its Java representation."
  [value]
  (cond
    (keyword? value)    (Keyword. (subs (str value) 1))
    (symbol? value)     (Symbol. (str value))
    (sequential? value) (mapv to-java value)
    :else               value))

(defn- from-java [value]
  (condp instance? value
    Keyword (keyword (.name ^Keyword value))
    Symbol  (symbol (.name ^Symbol value))
    List    (mapv from-java value)
    value))

(defn- add-steps! [^TransactionRecorder recorder ok? steps]
  (doseq [[f k v] steps]
    (case f
      (:r :read)           (if (or ok? (some? v))
                             (.read recorder (to-java k) (to-java v))
                             (.readUnknown recorder (to-java k)))
      (:w :write :append)  (.write recorder (to-java k) (to-java v))
      (throw (IllegalArgumentException. (str "a step must be [:r k v], [:append k v] or [:w k v], not " (pr-str [f k v])))))))

(defn- outcome [op]
  (case (:type op)
    :ok   Outcome/OK
    :fail Outcome/FAIL
    Outcome/UNKNOWN))

(defn- record-history
  "Returns the clients' transactions, and for each one the operation to report: its completion, or else its invocation."
  [^ObjectKind kind ops]
  (let [ops      (filterv #(integer? (:process %)) ops)
        timed?   (some #(= :invoke (:type %)) ops)
        ; A history of only completions has a process order, but no real time.
        ops      (if timed? ops (into [] (mapcat (fn [op] [(assoc op :type :invoke) op])) ops))
        recorder (doto (TransactionRecorder. kind) (cond-> (not timed?) (.withoutTime)))
        pairs    (history/pairs ops)
        ends     (into {} (keep (fn [[invoked completed]] (when completed [completed invoked]))) pairs)
        begins   (into {} pairs)]
    (loop [place 0, numbers {}, shown []]
      (if (< place (count ops))
        (let [op (ops place)]
          (cond
            (contains? begins place)
            (let [end (begins place)]
              (recur (inc place)
                     (assoc numbers place (.invoke recorder (:process op)))
                     (conj shown (if end (ops end) op))))

            (contains? ends place)
            (let [invoked (ends place)]
              (add-steps! recorder (= :ok (:type op)) (if (some? (:value op)) (:value op) (:value (ops invoked))))
              (.complete recorder (int (numbers invoked)) (outcome op))
              (recur (inc place) numbers shown))

            :else (recur (inc place) numbers shown)))
        (do (doseq [[invoked completed] pairs :when (nil? completed)]
              (add-steps! recorder false (:value (ops invoked)))
              (.abandon recorder (int (numbers invoked))))
            [(.history recorder) shown])))))

(defn- model-name [^ConsistencyModel model]
  (if (= ConsistencyModel/STRICT_SERIALIZABLE model) :strong-serializable (keyword (.title model))))

(defn- step [^Reason reason]
  (cond-> {:type (keyword (.title (.kind reason))), :words (.words reason "T1" "T2")}
    (<= 0 (.firstStep reason)) (assoc :key         (from-java (.key reason))
                                      :value       (from-java (.value reason))
                                      :value'      (from-java (.next reason))
                                      :a-mop-index (.firstStep reason)
                                      :b-mop-index (.secondStep reason))))

(defn- anomaly [shown ^Occurrence occurrence]
  (let [ops (mapv shown (.transactions occurrence))]
    (if (seq (.reasons occurrence))
      {:type  (keyword (.title (.phenomenon occurrence)))
       :cycle (conj ops (first ops))
       :steps (mapv step (.reasons occurrence))}
      {:type  (keyword (.title (.phenomenon occurrence)))
       :key   (from-java (.key occurrence))
       :txns  ops
       :op    (peek ops)
       :words (.words occurrence (mapv #(str "T" (inc (long %))) (range (count ops))))})))

(defn- excluded-by [^Phenomenon phenomenon]
  (ConsistencyModel/above (.excluded phenomenon)))

(defn- write-reports! [directory ^IsolationVerdict verdict]
  (let [report (IsolationReport. verdict)]
    (io/make-parents (io/file directory "isolation.html"))
    (spit (io/file directory "isolation.html") (.html report "history"))
    (spit (io/file directory "isolation.txt") (str (.headline report) "\n" (.text (.outcomes verdict) "transaction") "\n\n" (.text report)))))

(def ^:private known-options
  "Elle's options. The search is limited in steps and draws no plots, so those for timeouts and plots have nothing to configure."
  #{:consistency-models :anomalies :additional-graphs :directory
    :wfr-keys? :sequential-keys? :linearizable-keys? :transaction-order
    :cycle-search-timeout :plot-format :plot-timeout :max-plot-bytes})

(defn- check-options [opts]
  (options/check-spelling known-options opts)
  (when (seq (:additional-graphs opts))
    (throw (IllegalArgumentException.
            (str ":additional-graphs is not supported; for real-time or process order, choose a model that includes it,"
                 " such as :strong-snapshot-isolation or :strong-session-snapshot-isolation")))))

(defn- level-that-shows
  "Returns a model whose check searches for all the named anomalies."
  [names]
  (cond
    (some #(.endsWith ^String % "-realtime") names) ConsistencyModel/STRICT_SERIALIZABLE
    (some #(.endsWith ^String % "-process") names)  ConsistencyModel/STRONG_SESSION_SERIALIZABLE
    :else                                           ConsistencyModel/SERIALIZABLE))

(defn- dependency-reason [{:keys [kind], [first-access first-use] :from, [second-access second-use] :to}]
  (let [one   (first-access first-use)
        other (second-access second-use)
        verb  {:read " read ", :write " wrote "}]
    (Reason. (case kind :ww Dependency/WW, :wr Dependency/WR, :rw Dependency/RW)
             (to-java (:key first-access)) (to-java (:value one)) (when (= :write second-use) (to-java (:value other)))
             (:step one) (:step other)
             (str "%1$s" (verb first-use) (pr-str (:value one)) " and %2$s" (verb second-use) (pr-str (:value other))
                  " at key " (pr-str (:key first-access)) (when (not= :wr kind) ", which is assumed to be a later version")))))

(defn- cycles-of
  "Returns the occurrences of cycles among dependencies from dev.ariadne.checker.elle.versions, for each of the levels."
  [transactions dependencies levels]
  (let [edges   (EdgeList. (Scope/all transactions) (count dependencies))
        reasons (into {} (for [{[from] :from, [to] :to, :as dependency} dependencies
                               :let [^Reason reason (dependency-reason dependency)]]
                           [[(:txn from) (:txn to) (.kind reason)] reason]))]
    (doseq [[from to kind] (sort (keys reasons))]
      (.add edges from to kind))
    (for [^Graph$Time time (distinct (map #(IsolationChecker/time %) levels))
          ^Cycle found     (.cycles (Dependencies. edges) time)
          :let             [txns (mapv long (.transactions found))]]
      (Occurrence. (Phenomenon/of found) (.transactions found)
                   (mapv (fn [from to kind] (or (reasons [from to kind]) (Reason/ofTime kind transactions from to)))
                         txns (rest (cycle txns)) (.dependencies found))
                   nil ""))))

(defn check
  "Checks a history of transactions on one kind of object. See the namespace's documentation."
  [kind {:keys [consistency-models directory] :or {consistency-models [:strict-serializable]} :as opts} ops]
  (check-options opts)
  (let [[transactions shown] (record-history kind (cond-> ops (:transaction-order opts) history/index))
        models      (mapv #(ConsistencyModel/named (name %)) consistency-models)
        wanted      (anomalies/expand (:anomalies opts))
        levels      (distinct (cond-> models (or (seq wanted) (empty? models)) (conj (level-that-shows wanted))))
        verdicts    (mapv #(IsolationChecker/check transactions %) levels)
        broken?     #(and (= Decision/BROKEN (.decision ^IsolationVerdict %)) (some #{(.level ^IsolationVerdict %)} models))
        forbidden?  (fn [^Occurrence occurrence]
                      (let [phenomenon (.phenomenon occurrence)
                            excluded   (excluded-by phenomenon)]
                        (or (contains? wanted (.title phenomenon))
                            (boolean (some #(.contains ^java.util.Set excluded %) models)))))
        observed    (distinct (mapcat #(.occurrences ^IsolationVerdict %) verdicts))
        assumed     (when (and (= ObjectKind/RW_REGISTER kind) (versions/assumed? opts))
                      (versions/analyze opts transactions shown))
        phenomenon  #(.phenomenon ^Occurrence %)
        occurrences (cond-> observed
                      assumed (concat (remove (comp (set (map phenomenon observed)) phenomenon)
                                              (distinct (cycles-of transactions (:dependencies assumed) levels)))))
        found       (concat (map #(anomaly shown %) (filter forbidden? occurrences))
                            (when (or (seq models) (wanted "cyclic-versions")) (:cyclic assumed)))
        excluded    (remove #{ConsistencyModel/CAUSAL}
                            (ConsistencyModel/above (cond-> (mapcat #(.excluded (.phenomenon ^Occurrence %)) occurrences)
                                                      (seq (:cyclic assumed)) (conj ConsistencyModel/READ_UNCOMMITTED))))
        weakest     (ConsistencyModel/weakest excluded)
        decisions   (set (map #(.decision ^IsolationVerdict %) verdicts))
        checked?    (let [^IsolationVerdict verdict (first verdicts)]
                      (or (seq (.strongest verdict)) (seq (.undecided verdict)) (seq (.occurrences verdict))))
        counts      (.outcomes ^IsolationVerdict (first verdicts))
        outcomes    {:succeeded (.succeeded counts), :failed (.failed counts), :indeterminate (.indeterminate counts)}]
    (when directory
      (write-reports! directory (or (first (filter broken? verdicts)) (first verdicts))))
    (with-meta
      (cond
        (or (some broken? verdicts) (seq found))
        {:valid?        false
         :anomaly-types (vec (sort (distinct (map :type found))))
         :anomalies     (group-by :type found)
         :not           (into (sorted-set) (map model-name) weakest)
         :also-not      (into (sorted-set) (comp (remove (set weakest)) (map model-name)) excluded)
         :strongest     (into (sorted-set) (map #(keyword (.title ^ConsistencyModel %)))
                              (.strongest ^IsolationVerdict (first verdicts)))}

        (not checked?)
        {:valid? :unknown, :anomaly-types [:empty-transaction-graph], :anomalies {:empty-transaction-graph true}}

        (contains? decisions Decision/UNKNOWN)
        {:valid? :unknown, :anomaly-types [:cycle-search-timeout], :anomalies {:cycle-search-timeout true}}

        :else {:valid? true})
      {:outcomes outcomes})))
