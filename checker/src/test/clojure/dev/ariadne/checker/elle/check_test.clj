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

(deftest a-history-without-commits-is-unknown
  (is (= :unknown (:valid? (list-append/check [{:process 0, :type :invoke, :f :txn, :value [[:append 1 1]]}
                                               {:process 0, :type :fail, :f :txn, :value [[:append 1 1]]}])))))

(deftest register-anomalies-are-found-without-a-version-order
  (let [crossed (concurrent [[:w :x 1] [:w :y 1]] [[:r :x 1] [:w :y 2]] [[:r :y 1] [:w :x 2]])]
    (is (false? (:valid? (rw-register/check crossed))))
    (is (:valid? (rw-register/check {:consistency-models [:snapshot-isolation]} crossed)))))
