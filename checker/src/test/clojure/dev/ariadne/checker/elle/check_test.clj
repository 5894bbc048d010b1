(ns dev.ariadne.checker.elle.check-test
  (:require [clojure.test :refer [deftest is]]
            [dev.ariadne.checker.elle.list-append :as list-append]
            [dev.ariadne.checker.elle.rw-register :as rw-register]))

(defn- concurrent
  "Committed transactions that all overlap."
  [& txns]
  (concat (map-indexed (fn [i txn] {:process i, :type :invoke, :f :txn, :value txn}) txns)
          (map-indexed (fn [i txn] {:process i, :type :ok, :f :txn, :value txn}) txns)))

(def write-skew (concurrent [[:append :x 1] [:r :y nil]] [[:append :y 1] [:r :x nil]]))

(deftest write-skew-is-reported-with-elles-anomaly-names
  (let [result (list-append/check {:consistency-models [:serializable]} write-skew)
        skew   (first (:G2-item (:anomalies result)))]
    (is (false? (:valid? result)))
    (is (= [:G2-item] (:anomaly-types result)))
    (is (= #{:repeatable-read} (:not result)))
    (is (contains? (:also-not result) :strong-serializable))
    (is (= [0 1 0] (map :process (:cycle skew))))
    (is (= [:rw :rw] (map :type (:steps skew))))
    (is (= [:y :x] (map :key (:steps skew))))))

(deftest anomalies-that-the-model-allows-are-valid
  (is (= {:valid? true} (list-append/check {:consistency-models [:snapshot-isolation]} write-skew)))
  (is (false? (:valid? (list-append/check {:consistency-models [:snapshot-isolation], :anomalies [:G2-item]} write-skew)))))

(deftest the-result-has-the-outcome-counts
  (is (= {:succeeded 2, :failed 0, :indeterminate 0} (:outcomes (meta (list-append/check write-skew))))))

(deftest a-history-without-commits-is-unknown
  (is (= :unknown (:valid? (list-append/check [{:process 0, :type :invoke, :f :txn, :value [[:append 1 1]]}
                                               {:process 0, :type :fail, :f :txn, :value [[:append 1 1]]}])))))

(deftest register-anomalies-are-found-without-a-version-order
  (let [crossed (concurrent [[:w :x 1] [:w :y 1]] [[:r :x 1] [:w :y 2]] [[:r :y 1] [:w :x 2]])]
    (is (false? (:valid? (rw-register/check crossed))))
    (is (:valid? (rw-register/check {:consistency-models [:snapshot-isolation]} crossed)))))

(defn- in-turn
  "Committed transactions without overlap. Each argument is a process and its transaction."
  [& txns]
  (for [[process txn] txns, type [:invoke :ok]]
    {:process process, :type type, :f :txn, :value txn}))

(deftest a-general-anomaly-includes-its-special-cases
  (let [types #(:anomaly-types (list-append/check {:consistency-models %1, :anomalies %2} %3))
        stale (in-turn [0 [[:append :x 1]]] [1 [[:r :x []]]] [2 [[:r :x [1]]]])]
    (doseq [models [nil [] [:read-committed]]]
      (is (= [:G2-item] (types models [:G2] write-skew) (types models [:G2-realtime] write-skew)))
      (is (nil? (types models [:G1 :G-single] write-skew)))
      (is (= [:G-single-item-realtime] (types models [:G-single-realtime] stale)))
      (is (nil? (types models [:G2-process] stale))))
    (is (nil? (types nil nil write-skew)))))

(deftest a-history-of-completions-has-process-order-but-no-real-time
  (let [valid? #(:valid? (list-append/check (filter (comp #{:ok} :type) %)))]
    (is (false? (valid? write-skew)))
    (is (true? (valid? (in-turn [0 [[:append :x 1]]] [1 [[:r :x []]]] [2 [[:r :x [1]]]]))))
    (is (false? (valid? (in-turn [0 [[:append :x 1]]] [0 [[:r :x []]]] [2 [[:r :x [1]]]]))))))

(deftest assumptions-about-keys-constrain-the-version-order
  (let [types  #(:anomaly-types (rw-register/check (assoc %1 :consistency-models [:snapshot-isolation]) %2))
        stale  #(in-turn [0 [[:w :x 1]]] [0 [[:w :x 2]]] [% [[:r :x 1]]])
        skewed (in-turn [0 [[:w :x 1]]] [1 [[:w :x 2] [:w :y 2]]] [2 [[:r :y 2] [:r :x 1]]])]
    (is (nil? (types {} (stale 0))))
    (is (= [:cyclic-versions] (types {:linearizable-keys? true} (stale 1)) (types {:sequential-keys? true} (stale 0))))
    (is (nil? (types {:sequential-keys? true, :wfr-keys? true} (stale 1))))
    (is (= [:cyclic-versions] (types {:linearizable-keys? true} (in-turn [0 [[:w :x 1]]] [1 [[:r :x nil]]]))))
    (is (nil? (types {:transaction-order {1 20, 3 10}} skewed)))
    (is (= [:G-single-item] (types {:transaction-order {1 10, 3 20}} skewed)))
    (is (= [:cyclic-versions]
           (types {:wfr-keys? true, :transaction-order {1 20, 3 10}} (in-turn [0 [[:w :x 1]]] [1 [[:r :x 1] [:w :x 2]]]))))))

(defn- linearizable-history
  "Generates overlapping transactions, each of which takes effect at one moment between its invocation and its completion."
  [seed]
  (let [random (java.util.Random. seed)]
    (loop [n 0, store {}, open {}, events []]
      (let [process               (.nextInt random 4)
            {:keys [txn applied]} (open process)
            event                 {:process process, :f :txn, :value txn}]
        (cond
          (= n 90)   events
          (nil? txn) (let [txn (vec (for [i (range 3)] (if (.nextBoolean random) [:r (.nextInt random 3) nil] [:w (.nextInt random 3) (+ (* 3 n) i)])))]
                       (recur (inc n) store (assoc open process {:txn txn}) (conj events (assoc event :type :invoke, :value txn))))
          applied    (recur (inc n) store (dissoc open process) (conj events (assoc event :type :ok)))
          :else      (let [[store txn] (reduce (fn [[store steps] [f k v]]
                                                 (let [store (cond-> store (= f :w) (assoc k v))]
                                                   [store (conj steps [f k (store k)])]))
                                               [store []] txn)]
                       (recur (inc n) store (assoc open process {:txn txn, :applied true}) events)))))))

(deftest true-assumptions-cause-no-anomaly
  (doseq [seed (range 50)]
    (is (= {:valid? true}
           (rw-register/check {:wfr-keys? true, :sequential-keys? true, :linearizable-keys? true} (linearizable-history seed))))))

(deftest options-that-cannot-be-honoured-are-rejected
  (doseq [[opts message] {{:additional-graphs [identity]}      #":additional-graphs is not supported"
                          {:consistency-model [:serializable]} #"did you mean :consistency-models"
                          {:anomalies [:G3]}                   #"cannot check for the anomaly :G3"}]
    (is (thrown-with-msg? IllegalArgumentException message (list-append/check opts write-skew))))
  (is (false? (:valid? (list-append/check {:key-count 3, :max-txn-length 4, :plot-format :png} write-skew)))))
