(ns dev.ariadne.checker.elle.check
  "The isolation checker with Elle's interface. It takes options and a history of Clojure maps, and returns a map with
  Elle's keys. See dev.ariadne.checker.elle.list-append and dev.ariadne.checker.elle.rw-register."
  (:require [clojure.java.io :as io]
            [dev.ariadne.checker.knossos.history :as history])
  (:import (dev.ariadne.checker.edn Keyword Symbol)
           (dev.ariadne.checker.history Outcome)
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
        recorder (TransactionRecorder. kind)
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
    (spit (io/file directory "isolation.txt") (str (.headline report) "\n\n" (.text report)))))

(defn check
  "Checks a history of transactions on one kind of object. See the namespace's documentation."
  [kind {:keys [consistency-models anomalies directory] :or {consistency-models [:strict-serializable]}} ops]
  (let [[transactions shown] (record-history kind ops)
        models      (mapv #(ConsistencyModel/named (name %)) consistency-models)
        verdicts    (mapv #(IsolationChecker/check transactions %) models)
        wanted      (set (map name anomalies))
        forbidden?  (fn [^Occurrence occurrence]
                      (let [phenomenon (.phenomenon occurrence)
                            excluded   (excluded-by phenomenon)]
                        (or (contains? wanted (.title phenomenon))
                            (boolean (some #(.contains ^java.util.Set excluded %) models)))))
        occurrences (distinct (mapcat #(.occurrences ^IsolationVerdict %) verdicts))
        found       (filter forbidden? occurrences)
        excluded    (remove #{ConsistencyModel/CAUSAL}
                            (ConsistencyModel/above (mapcat #(.excluded (.phenomenon ^Occurrence %)) occurrences)))
        weakest     (ConsistencyModel/weakest excluded)
        decisions   (set (map #(.decision ^IsolationVerdict %) verdicts))
        committed?  (boolean (some #(= :ok (:type %)) shown))]
    (when directory
      (write-reports! directory (or (first (filter #(= Decision/BROKEN (.decision ^IsolationVerdict %)) verdicts))
                                    (first verdicts))))
    (cond
      (or (contains? decisions Decision/BROKEN) (seq found))
      {:valid?        false
       :anomaly-types (vec (sort (distinct (map #(keyword (.title (.phenomenon ^Occurrence %))) found))))
       :anomalies     (group-by :type (map #(anomaly shown %) found))
       :not           (into (sorted-set) (map model-name) weakest)
       :also-not      (into (sorted-set) (comp (remove (set weakest)) (map model-name)) excluded)
       :strongest     (into (sorted-set) (map #(keyword (.title ^ConsistencyModel %)))
                            (.strongest ^IsolationVerdict (first verdicts)))}

      (not committed?)
      {:valid? :unknown, :anomaly-types [:empty-transaction-graph], :anomalies {:empty-transaction-graph true}}

      (contains? decisions Decision/UNKNOWN)
      {:valid? :unknown, :anomaly-types [:cycle-search-timeout], :anomalies {:cycle-search-timeout true}}

      :else {:valid? true})))
