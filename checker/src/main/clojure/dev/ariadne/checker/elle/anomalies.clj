(ns dev.ariadne.checker.elle.anomalies
  "Expands the names in the option :anomalies, which may stand for whole classes of anomalies."
  (:require [clojure.string :as string])
  (:import (dev.ariadne.checker.transaction.model Phenomenon)))

(def ^:private special-cases
  "Maps an anomaly to the anomalies that are direct special cases of it."
  {"G1"                 ["G1a" "G1b" "G1c"]
   "G1a"                ["dirty-update" "incompatible-order"]
   "G1c"                ["G0" "future-read"]
   "G2"                 ["G2-item" "G-nonadjacent" "write-skew"]
   "G2-item"            ["G-nonadjacent-item" "lost-update"]
   "G-nonadjacent"      ["G-nonadjacent-item" "G-single"]
   "G-nonadjacent-item" ["G-single-item"]
   "G-single"           ["G-single-item"]
   "GSI"                ["GSIa" "GSIb"]
   "GSIb"               ["G-single"]
   "write-skew"         ["lost-update"]})

(def ^:private known
  (into (set (keys special-cases)) (map #(.title ^Phenomenon %)) (Phenomenon/values)))

(defn- expand-name
  "A cycle through real-time order generalizes one through process order, which generalizes a plain cycle."
  [anomaly]
  (let [[_ plain order] (re-matches #"(G.*)-(process|realtime)" anomaly)
        plain           (or plain anomaly)]
    (when-not (known plain)
      (throw (IllegalArgumentException.
              (str "cannot check for the anomaly :" anomaly "; the anomalies are " (string/join ", " (sort known))))))
    (for [special-case (tree-seq special-cases special-cases plain)
          suffix       (case order "realtime" ["" "-process" "-realtime"], "process" ["" "-process"], [""])]
      (str special-case suffix))))

(defn expand
  "Returns the set of the names of the given anomalies and of all their special cases."
  [anomalies]
  (into #{} (mapcat (comp expand-name name)) anomalies))
